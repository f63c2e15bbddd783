// Walks the web app with the pointer, from the start page. It has no list of pages, menus or dialogs,
// but follows the controls that it finds. Each must be painted, large enough, uncovered and within
// reach, and each page and dialog must have a way back.
//
// Of a page that is drawn on the canvas, it knows only the logo and Menu. It expects them where the
// invisible HTML bar has them.
'use strict';
const {until} = require('./browser.js');

// These controls change the whole app, or open a window of the browser.
const kNotFollowed = /language|text-view|Open file|Documentation|Record the|Copy |screenshot/i;

// Runs in the page, and defines `walker` there.
function installWalker() {
  const kSizeMin = 24;  // WCAG 2.5.8.
  const isDrawn = () => hasLayout('drawn') && !dialog.open;
  const controls = () => (dialog.open ? [dialog] : [header, content])
      .flatMap(part => [...part.querySelectorAll('button, input')])
      .filter(one => one.getClientRects().length > 0 && (!isDrawn() || /^(home|menu)$/.test(one.dataset.key)));
  // The element that takes the control's clicks.
  const targetOf = control => control.closest('label, .row') ?? control;
  const isUncovered = target => {
    const {left, width, top, bottom} = target.getBoundingClientRect();
    return [top + 3, bottom - 3].every(y => target.contains(document.elementFromPoint(left + width / 2, y)));
  };
  const reveal = target => isUncovered(target) || target.scrollIntoView({block: 'center'});

  function faultOfLayout(target) {
    reveal(target);
    const {left, right, width, height} = target.getBoundingClientRect();
    if (Math.min(width, height) < kSizeMin - 0.5) return `has only ${width} by ${height} pixels`;
    if (left < -1 || right > screen.width + 1 || scrollX > 0) return 'is beside the screen';
    for (let box = target.parentElement; box; box = box.parentElement) {
      if (box.scrollTop > 0 && getComputedStyle(box).overflowY === 'hidden') return 'cannot be scrolled to';
    }
    return isUncovered(target) ? '' : 'is covered or cut off';
  }

  async function contextOf(png) {
    const image = await createImageBitmap(await (await fetch(`data:image/png;base64,${png}`)).blob());
    const context = new OffscreenCanvas(image.width, image.height).getContext('2d', {willReadFrequently: true});
    context.drawImage(image, 0, 0);
    return context;
  }

  window.walker = {
    // Waits for the last click to take effect. Pages of one kind, such as all lessons, have one name.
    async look() {
      for (let i = 0; i < 4; ++i) draw();
      do await new Promise(requestAnimationFrame); while (hasLayout('busy'));
      const formOf = part => part.querySelector('.form')?.dataset.id;
      return {
        page: `${root.classList[0]} ${formOf(content) ?? header.querySelector('[aria-current]')?.dataset.key}`,
        dialog: dialog.open ? formOf(dialog) : '',
        isMenu: dialog.matches('[open].top-menu'),
        buttons: controls().filter(one => one.matches('button:not([aria-disabled])')).map(one => ({
          key: one.dataset.key,
          isInBar: header.contains(one),
          isFold: one.ariaExpanded !== null || one.ariaPressed !== null,
          isClosedFold: one.ariaExpanded === 'false' && !one.closest('.indented'),
          isMain: one.matches('.primary, .card:not(.card + *)'),
        })),
      };
    },
    centerOf(key) {
      const control = controls().find(one => one.dataset.key === key);
      if (!control) return null;
      lastPress = null;  // The walk is faster than a hand, but makes no double clicks.
      if (!isDrawn()) reveal(targetOf(control));
      const {x, y, width, height} = control.getBoundingClientRect();
      return [Math.round(x + width / 2), Math.round(y + height / 2)];
    },
    // `png` is a screenshot. A control in sight is painted if its inside is not all of one shade.
    async faults(png) {
      const screenshot = await contextOf(png);
      const isBlank = target => {
        const {x, y, width, height} = target.getBoundingClientRect();
        const greens = screenshot.getImageData(x + 4, y + 4, Math.max(width - 8, 1), Math.max(height - 8, 1))
            .data.filter((_, i) => i % 4 === 1);
        return greens.every(green => Math.abs(green - greens[0]) < 40);
      };
      const blank = controls().filter(one => one.type !== 'text' &&
          (isDrawn() || isUncovered(targetOf(one))) && isBlank(targetOf(one)));
      return controls().flatMap(one => {
        const fault = blank.includes(one) ? 'is not painted' : !isDrawn() && faultOfLayout(targetOf(one));
        return fault ? [`"${one.dataset.key}" ${fault}`] : [];
      });
    },
  };
}

class Walk {
  faults = [];
  places = new Set();  // The pages and dialogs that were inspected. A menu counts once on each page.
  #followed = new Set();
  #paths = [];  // Those still to be walked: the keys of the buttons to press on the start page.
  #here;  // The result of `walker.look`.

  // `visit` opens the start page as a new visitor. `pointer` is mouse or touch.
  constructor(browser, visit, pointer) { Object.assign(this, {browser, visit, pointer}); }

  async run() {
    await this.#begin();
    await this.#inspect([]);
    for (const path of this.#paths) {
      // Earlier paths may have disabled a button, as an open lesson disables the model checker.
      if (!await this.#follow(path)) {
        await this.#begin();
        if (!await this.#follow(path)) throw new Error(`cannot follow ${path.join(' > ')}`);
      }
      await this.#inspect(path);
      await this.#goHome(path);
    }
  }

  async #begin() {
    await this.visit();
    await this.browser.run(installWalker);
    await this.#look();
    for (const {key} of this.#here.buttons.filter(one => one.isClosedFold)) await this.#press(key);
  }

  async #look() { return this.#here = await this.browser.run(() => walker.look()); }

  // Returns false if there is no such button.
  async #press(key) {
    const at = await this.browser.run(one => walker.centerOf(one), key);
    if (!at) return false;
    const before = this.#here;
    await this.browser.click(this.pointer, at);
    await until('a job to end', async () => !/job/.test((await this.#look()).dialog));
    if (this.#here.dialog && this.#here.page !== before.page)
      this.faults.push(`${before.page}: "${key}" changes the page behind its dialog`);
    return true;
  }

  async #follow(path) {
    for (const key of path) if (!await this.#press(key)) return false;
    return true;
  }

  async #inspect(path) {
    const {page, dialog, isMenu, buttons} = this.#here;
    const place = isMenu ? `${dialog} on ${page}` : dialog || page;
    if (this.places.has(place)) return;
    this.places.add(place);
    // A search can add buttons after the screenshot, which then is not of the inspected page.
    const buttonsNow = async () => JSON.stringify((await this.browser.script('return walker.look()')).buttons);
    let faults;
    for (let tries = 0, before = JSON.stringify(buttons); tries < 3; ++tries) {
      const {data} = await this.browser.devtools('Page.captureScreenshot', {optimizeForSpeed: true});
      faults = await this.browser.script('return walker.faults(arguments[0])', data);
      const after = faults.length ? await buttonsNow() : before;
      if (after === before) break;
      before = after;
    }
    this.faults.push(...faults.map(fault => `${place}: ${fault}`));
    if (dialog && !isMenu) return;
    for (const {key, isInBar, isFold, isMain} of buttons) {
      if (isFold || /^(close|home)$/.test(key) || kNotFollowed.test(key)) continue;
      if (/^(menu|tools)$/.test(key)) {
        await this.#press(key);
        if (!this.#here.isMenu) this.faults.push(`${place}: "${key}" opens no menu`);
        await this.#inspect([...path, key]);
        await this.#press('close');
      } else if ((isMenu || isInBar || isMain || path.length === 0) && !this.#followed.has(key)) {
        this.#followed.add(key);
        this.#paths.push([...path, key]);
      }
    }
  }

  async #goHome(path) {
    const isHome = () => this.#here.page.startsWith('start') && !this.#here.dialog;
    // The first click outside a dialog on the canvas only closes it. Present mode has no logo, and
    // its Exit is in the place of Menu.
    for (const key of ['close', 'home', 'home', 'menu', 'home']) {
      if (isHome()) return;
      await this.#press(key);
    }
    if (isHome()) return;
    this.faults.push(`${path.join(' > ')} has no way back`);
    await this.#begin();
  }
}

module.exports = {Walk};
