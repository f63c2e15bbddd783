// The cases of tests/web/page.js on other keyboards, double clicks and screens. Drivers emulate only
// a US keyboard, so the keys are dispatched with the values of the real device.
/* global answer, canvas, content, dialog, draw, hasLayout, operate, program, read, root, textView */
'use strict';
const assert = require('assert/strict');

// Runs in the page.
function addKeyboard() {
  window.send = (type, key, code, modifiers = {}) => {
    const event = new KeyboardEvent(type, {key, code, ...modifiers, bubbles: true, cancelable: true});
    document.activeElement.dispatchEvent(event);
    return event.defaultPrevented;
  };
  window.tap = (...all) => [send('keydown', ...all), send('keyup', ...all), draw(), draw()][0];
  window.downServers = () => answer('state').servers.flatMap((one, i) => one.up ? [] : [i + 1]);
}
/* global downServers, send, tap */

// Runs in the page. A driver on a loaded machine is slower than a hand, so the times are set here.
function addHand() {
  let now = 0;
  Object.defineProperty(Event.prototype, 'timeStamp', {get: () => now});
  window.advanceClock = milliseconds => { now += milliseconds; };
  // Returns the control at a point as the user sees it.
  window.controlAt = (x, y) => {
    const control = document.elementFromPoint(x, y)?.closest('label, button, a, canvas');
    return control ? `${control.tagName} ${control.textContent}` : '';
  };
  window.inputCount = 0;
  const {ccall, _button: button} = program;
  program.ccall = (name, ...rest) => { inputCount += name === 'operate'; return ccall(name, ...rest); };
  program._button = (which, down) => { inputCount += down; button(which, down); };
}
/* global controlAt, inputCount: writable, advanceClock */

module.exports = ({browser, name, press, run, testAll, visit, waitForFrames, waitForText, waitInPage}) => {
  const kWholeWindow = {size: null, still: true};
  const passTime = milliseconds => run(time => advanceClock(time), milliseconds);
  const centerOf = selector => waitInPage(selector, one => {
    const control = document.querySelector(one);
    control.scrollIntoView({block: 'center'});
    const {x, y, width, height} = control.getBoundingClientRect();
    return [Math.round(x + width / 2), Math.round(y + height / 2)];
  }, selector);
  async function clickOn(selector, count = 1) {
    await passTime(1000);
    const at = await centerOf(selector);
    for (let i = 0; i < count; ++i) {
      await browser().click('mouse', at);
      await passTime(150);
    }
    await waitForFrames();
  }
  async function onScreen(metrics, body) {
    try {
      await browser().devtools('Emulation.setDeviceMetricsOverride', {deviceScaleFactor: 1, mobile: false, ...metrics});
      await body();
    } finally {
      await browser().devtools('Emulation.clearDeviceMetricsOverride');
    }
  }

  // ---- Keys ----

  // https://github.com/ocornut/imgui/issues/7732
  testAll("a Mac's browser sends no keyup under Cmd, and each shortcut still acts once", async () => {
    await visit('#open=sandbox', {also: () => Object.defineProperty(navigator, 'platform', {value: 'MacIntel'})});
    await run(addKeyboard);
    await run(() => ['1', 'c', '2', 'c', '3', 'c'].forEach(key => tap(key, key === 'c' ? 'KeyC' : `Digit${key}`)));
    assert.deepEqual(await run(() => downServers()), [1, 2, 3]);
    await run(() => send('keydown', 'Meta', 'MetaLeft', {metaKey: true}));
    for (const expected of [[1, 2], [1]]) {
      await run(() => send('keydown', 'z', 'KeyZ', {metaKey: true}));
      await waitForFrames();
      // Cmd stays down for ten seconds.
      await run(() => {
        const now = performance.now.bind(performance);
        let skipped = 0;
        performance.now = () => now() + skipped;
        for (; skipped < 10000; skipped += 500) draw();
      });
      assert.deepEqual(await run(() => downServers()), expected);
    }
    for (let i = 0; i < 2; ++i) {
      await run(() => send('keydown', 'k', 'KeyK', {metaKey: true}));
      await waitInPage('the palette', () => dialog.querySelector('input:focus'));
      await run(() => { operate('close'); draw(); draw(); });
    }
    await run(() => { send('keyup', 'Meta', 'MetaLeft'); tap('?', 'Slash', {shiftKey: true}); });
    await waitForText('Cmd Shift Z');
    assert.doesNotMatch(await run(() => dialog.textContent), /Ctrl|F11/);
  });

  // The values are those of https://www.w3.org/TR/uievents-code/#keyboard-layout-examples and of
  // xkeyboard-config's symbols/de and symbols/fr.
  testAll('German and French keys zoom the app and select servers', async () => {
    await visit('#open=sandbox');
    await run(addKeyboard);
    const size = () => run(() => Number(root.style.getPropertyValue('--size')));
    for (const [larger, smaller] of [[['+', 'BracketRight'], ['-', 'Slash']], [['=', 'Equal'], ['-', 'Digit6']]]) {
      assert.ok(await run((key, code) => tap(key, code, {ctrlKey: true}), ...larger), 'the browser zooms');
      assert.equal(await size(), 1.1);
      assert.ok(await run((key, code) => tap(key, code, {ctrlKey: true}), ...smaller), 'the browser zooms');
      assert.equal(await size(), 1);
    }
    await run(() => [["'", 'Digit4'], ['c', 'KeyC'], ['2', 'Digit2', {shiftKey: true}], ['c', 'KeyC']].forEach(one => tap(...one)));
    assert.deepEqual(await run(() => downServers()), [2, 4]);
  });

  testAll('an open legend blocks no key, and Escape closes only the legend', async () => {
    await visit('#open=sandbox', kWholeWindow);
    await run(() => { answer('run 1ms'); operate('menu'); draw(); draw(); });
    await run(() => [...dialog.querySelectorAll('button')].find(one => one.textContent === 'Legend').click());
    await waitInPage('the legend', () => dialog.querySelector('[data-id=legend-sheet]'));
    await run(() => Object.assign(dialog.querySelector('.lines'), {tabIndex: 0}).focus());  // As if it scrolled.
    await press('2', 'c');
    assert.equal(await run(() => answer('state').servers[1].up), false);
    assert.ok(await run(() => dialog.open));
    await press('Escape');
    assert.ok(await run(() => !dialog.open && hasLayout('drawn')));
  });

  // A browser's arrow keys check the next radio button (WAI-ARIA Authoring Practices, Radio Group).
  testAll('in the exam, the arrows turn the page and leave a clicked answer alone', async () => {
    await visit('#open=exam', kWholeWindow);
    await run(addHand);
    for (let i = 0; !await run(() => content.querySelector('[type=radio]') !== null); ++i) await press('ArrowRight');
    const sheet = () => run(() => [...content.querySelectorAll('h2 span, label:has(:checked)')].map(one => one.textContent));
    await clickOn('.exam label');
    const before = await sheet();
    assert.equal(before.length, 2);
    await press('ArrowDown');
    assert.deepEqual(await sheet(), before);
    await run(() => content.querySelector('input:checked').focus());
    await press('ArrowRight');
    assert.notEqual((await sheet())[0], before[0]);
    await press('ArrowLeft');
    assert.deepEqual(await sheet(), before);
  });

  // ---- Double clicks ----

  testAll('a double click neither skips the score nor erases the exam, but repeats one action', async () => {
    await visit('#open=exam', kWholeWindow);
    await run(addHand);
    await clickOn('[data-key$="###next"]', 3);
    await waitForText('Question 4 of');
    await run(() => { for (let i = 0; i < 20; ++i) { operate('exam ###next'); draw(); draw(); } });
    await clickOn('[data-key$="###submit"]', 2);
    await waitForText('Your score');
    await clickOn('[data-key$="###next"]');
    await clickOn('[data-key$="###back"]', 2);
    await waitForText('Your score');
    assert.equal(await run(() => dialog.open), false);
    await clickOn('[data-key$="###again"]', 2);
    await waitForText('Start a new exam?');
    await clickOn('[data-key$="###confirm"]');
    await waitForText('Question 1 of');
  });

  testAll('in a random walk, no double click on HTML triggers two different actions', async () => {
    let seed = 7;
    let changedCount = 0;
    for (const link of ['', '#lesson-01-leader-election&page=3', '#open=exam', '#open=rules', '#open=learned']) {
      await visit(link, kWholeWindow);
      await run(addHand);
      for (let step = 0; step < 8; ++step) {
        await passTime(1000);
        seed = seed * 48271 % 2147483647;
        const at = await run(number => {
          const controls = [...(dialog.open ? dialog : document).querySelectorAll('button, label')].filter(one => {
            const {x, y, width, height} = one.getBoundingClientRect();
            // These open a window of the browser.
            return !/Open file|Documentation|Print|Record|Save|Copy|screenshot|Language|中文/.test(one.textContent) &&
                one.contains(document.elementFromPoint(x + width / 2, y + height / 2));
          });
          if (controls.length === 0) return void (operate('home'), draw(), draw());
          const {x, y, width, height} = controls[number % controls.length].getBoundingClientRect();
          return [Math.round(x + width / 2), Math.round(y + height / 2)];
        }, seed);
        if (!at) continue;
        const look = () => run((x, y) => [controlAt(x, y), inputCount], ...at);
        const [first] = await look();
        await browser().click('mouse', at);
        await waitForFrames();
        await passTime(150);
        const [second, count] = await look();
        await browser().click('mouse', at);
        if (second === first) continue;
        changedCount += 1;
        assert.equal((await look())[1], count, `${first}, then ${second} in ${await run(() => read('place_name'))}`);
      }
    }
    assert.ok(changedCount >= 10, `only ${changedCount} clicks have changed the control`);
  });

  // ---- Screens. Only Chromium's driver can emulate them. ----

  if (name !== 'chromium') return;

  // https://developer.mozilla.org/docs/Web/API/Window/devicePixelRatio#monitoring_screen_resolution_or_zoom_level_changes
  testAll('the canvas follows the pixel ratio of another screen', () => onScreen({width: 800, height: 500}, async () => {
    await visit('#open=sandbox', {size: null});
    for (const deviceScaleFactor of [2, 1.5, 1]) {
      await browser().devtools('Emulation.setDeviceMetricsOverride', {width: 800, height: 500, deviceScaleFactor, mobile: false});
      // Unlike a real screen, the emulation does not evaluate media queries again by itself.
      for (const media of ['screen', '']) await browser().devtools('Emulation.setEmulatedMedia', {media});
      await waitInPage(`the ratio ${deviceScaleFactor}`, ratio => canvas.width === 800 * ratio, deviceScaleFactor);
    }
  }));

  testAll("a small phone shows a lesson's text view when it opens", () => onScreen({width: 320, height: 568}, async () => {
    await visit('#lesson-01-leader-election', kWholeWindow);
    await run(addHand);
    await clickOn('[data-key=text-view]');
    assert.ok(await run(() => textView.getBoundingClientRect().top < innerHeight / 2));
  }));

  testAll('at Size 300%, the lines of a page keep room for words', () => onScreen({width: 1280, height: 720}, async () => {
    await visit('#open=sandbox', kWholeWindow);
    await run(addKeyboard);
    await run(() => { for (let i = 0; i < 7; ++i) tap('+', 'Equal', {ctrlKey: true}); });
    assert.equal(await run(() => Number(root.style.getPropertyValue('--size'))), 3);
    for (const screen of ['rules', 'exam']) {
      await run(one => { location.hash = `#open=${one}`; }, screen);
      await waitInPage(screen, one => hasLayout('page') && read('address').includes(one), screen);
      const widths = await run(() => [...content.querySelectorAll('.form')].map(one => one.clientWidth));
      assert.ok(widths.length > 0 && Math.min(...widths) > 12 * 48, `${screen}: ${widths}`);
    }
    await run(() => { location.hash = '#lesson-01-leader-election'; });
    await waitForText('This cluster of five');
    assert.ok(await run(() => content.querySelector('.texts').getBoundingClientRect().top < innerHeight / 2));
  }));
};
