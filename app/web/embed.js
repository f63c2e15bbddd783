// Defines <raftarium-view>, which embeds Raftarium in a web page or a slide deck:
//
//   <script src="https://where-it-is/embed.js"></script>
//   <raftarium-view link="#leader-crash&bare"></raftarium-view>
//
// A browser allows only a few WebGL contexts, so the program runs only while its view is visible.
// At other times, and in print, the view is a still image.
//
// Attributes:
//
//   link     What to open (docs/reference/links.md). It is read when the view starts.
//   clicker  If present, the view takes the clicker's keys whenever it is visible; with "off", it
//            does not. Default: on in reveal.js and Marp slides, and otherwise off.
//   picture  The URL of an image to show until the view first runs.
//   title    The alt text of the still image.
//
// `await view.send('crash S1')` runs a script command. The event `activity` has the user's last
// command in `detail.command`, and new text for screen readers in `detail.announcement`.
//
// A site with a Content-Security-Policy must allow this for the web app's folder:
//
//   default-src 'self' blob: data: 'wasm-unsafe-eval'; style-src 'unsafe-inline'
//
// A page with views must allow that folder in script-src and frame-src, and data: in img-src.
'use strict';
if (!customElements.get('raftarium-view')) {
  const home = new URL('./index.html?view', document.currentScript.src);
  const homeOrigin = home.protocol === 'file:' || origin === 'null' ? '*' : home.origin;

  const kRunningMax = 6;       // Visible views beyond these start when the pointer enters them.
  const kReleaseMs = 1000;     // Longer than a slide transition.
  const kSaveMs = 500;
  const kStartMs = 20_000;     // After this, the clicker skips a view that has not started.
  const kLoadDelayMs = 60_000; // The longest that printing waits for one more image.
  const kPictureWidthMax = 2560;

  // What the element knows about reveal.js and Marp.
  const kSlide = '.reveal .slides section, svg[data-marpit-svg]';
  const kCurrentSlide = 'section.present, .bespoke-marp-active';
  const kHidden = '[hidden], [aria-hidden="true"], .reveal:not(.ready), .reveal.overview';
  const kBlankScreen = '.reveal.paused';
  const kShownFragment = '.fragment.visible, [data-bespoke-marp-fragment="active"]';
  const isPrintLayout = () =>
      /print-pdf/.test(location.search) || document.documentElement.matches('.print-pdf');

  const sleep = milliseconds => new Promise(resolve => setTimeout(resolve, milliseconds));

  // One instance of the program, in an iframe. page.js answers its requests in order.
  class Program {
    frame = Object.assign(document.createElement('iframe'),
                          {src: home, title: 'Raftarium', allow: 'fullscreen; clipboard-write'});
    ended = false;  // It has failed or been closed.
    overdue = sleep(kStartMs);
    #waiting = [];
    #ready = new Promise(resolve => this.#waiting.push(resolve));
    #listening = new AbortController();

    // `onNews` receives the messages that are not answers.
    constructor(parent, onNews = () => {}) {
      addEventListener('message', ({source, data}) => {
        if (source !== this.frame.contentWindow || !data?.raftarium) return;
        const news = data.raftarium;
        if (news.ready || 'answer' in news) return this.#waiting.shift()?.(news.answer);
        if (news.failed) this.#end();
        onNews(news);
      }, {signal: this.#listening.signal});
      parent.append(this.frame);
    }

    // Resolves to the answer, or to null if the program has ended.
    async ask(request) {
      await this.#ready;
      if (this.ended) return null;
      this.frame.contentWindow.postMessage({raftarium: request}, homeOrigin);
      return new Promise(resolve => this.#waiting.push(resolve));
    }

    close() {
      this.#end();
      this.frame.remove();
    }

    #end() {
      this.ended = true;
      this.#listening.abort();
      for (const resolve of this.#waiting.splice(0)) resolve(null);
    }
  }

  const style = new CSSStyleSheet();
  style.replaceSync(`
      :host { display: block; aspect-ratio: 16 / 9; width: 100%; break-inside: avoid }
      :host([hidden]) { display: none }
      div { position: relative; height: 100%; overflow: hidden }
      img, iframe { position: absolute; inset: 0; width: 100%; height: 100%; border: 0 }
      img { object-fit: contain }
      img:not([src]), iframe:not(.shown) { opacity: 0 }
      progress { position: absolute; top: 0; left: 0; width: 100%; height: 8px }
      @media print { iframe, progress { opacity: 0 } }`);

  // The state of one <raftarium-view>.
  class View {
    program = null;
    starting = false;   // Whether `program` has yet to show the link.
    touched = 0;        // When the pointer last entered the view.
    intersects = false;
    #opened = null;     // Resolves when `program` shows the link, or has ended.
    #uses = 0;          // Counts the calls of `start`.
    #commands = 0;      // Calls of `send` that have no reply yet.
    #suspended = null;  // The state from which the next program resumes.
    #pictured = null;   // The size for which the still image was drawn.
    #options = '';      // What `program` was last told about its surroundings.
    #releaseTimer = 0;
    #saveTimer = 0;
    #image = new Image();
    // The still image looks like the program, but ignores clicks until the program has started.
    #progress = Object.assign(document.createElement('progress'), {hidden: true});

    constructor(element) {
      this.element = element;
      const root = element.attachShadow({mode: 'open'});
      root.adoptedStyleSheets = [style];
      root.appendChild(document.createElement('div')).append(this.#image, this.#progress);
      element.addEventListener('pointerenter', () => {
        this.touched = performance.now();
        scheduleUpdate();
      });
    }

    connect() {
      const picture = this.element.getAttribute('picture');
      if (picture && !this.#pictured) this.#image.src = picture;
      this.#image.alt = this.element.title || 'Raftarium';
    }

    get visible() {
      const {element} = this;
      if (!element.isConnected || isPrintLayout() || element.closest(kHidden)) return false;
      // The current slide counts from the start of its transition, while it is still off screen.
      const current = element.closest(kCurrentSlide) !== null;
      const styles = {visibilityProperty: true, opacityProperty: !current};
      return (current || this.intersects) && (element.checkVisibility?.(styles) ?? true);
    }

    // Whether the view takes the clicker's keys even without the focus.
    get takesClicker() {
      const value = this.element.getAttribute('clicker');
      return value === null ? this.element.closest(kSlide) !== null : value !== 'off';
    }

    // ---- The running program ----

    start() {
      this.#uses += 1;
      clearTimeout(this.#releaseTimer);
      this.#releaseTimer = 0;
      if (this.program) return this.#opened;
      const program = new Program(this.#image.parentNode, news => this.#onNews(news));
      this.program = program;
      this.starting = true;
      this.#progress.hidden = false;
      this.#options = '';
      return this.#opened = (async () => {
        await program.ask({...await this.#openRequest(), ...this.#surroundings()});
        if (program === this.program) this.starting = false;
        this.#progress.hidden = !this.program || !this.starting;
        // Show the program's error message too, unless the author has supplied an image.
        if (!program.ended || !this.#image.src) program.frame.classList.add('shown');
        this.#saveSoon();
        scheduleUpdate();
      })();
    }

    async ask(request) {
      const opened = this.start();
      const {program} = this;
      await opened;
      return program.ask(request);
    }

    async send(line) {
      this.#commands += 1;
      const reply = await this.ask(line);
      this.#uses += 1;  // A state that is being saved may not include the command.
      this.#commands -= 1;
      scheduleUpdate();
      return reply;
    }

    // Keeps the program running, and tells it if the slide has been scaled.
    keep() {
      this.start();
      const options = JSON.stringify(this.#surroundings());
      if (options !== this.#options) this.ask({call: 'configure', ...JSON.parse(options)});
      this.#options = options;
    }

    releaseSoon() {
      if (!this.program || this.#releaseTimer) return;
      if (document.activeElement === this.element && !this.visible) {
        this.program.frame.blur();
        window.focus();
      }
      const uses = this.#uses;
      this.#releaseTimer = setTimeout(async () => {
        if (!this.starting) await this.#save();
        if (this.#uses === uses && this.#commands === 0) return this.close();
        this.#releaseTimer = 0;
        scheduleUpdate();
      }, kReleaseMs);
    }

    close() {
      clearTimeout(this.#releaseTimer);
      clearTimeout(this.#saveTimer);
      this.program?.close();
      this.program = null;
      this.#releaseTimer = 0;
      scheduleUpdate();
    }

    // Resolves to whether the view has taken a step.
    async step(forward) {
      await Promise.race([this.start(), this.program.overdue]);
      return !this.starting && this.ask({call: 'step', forward});
    }

    #onNews(news) {
      if (news.key) return onKeyInView(this, news.key);
      if (news.idle) this.#saveSoon();
      if ('announcement' in news) this.element.dispatchEvent(new CustomEvent('activity', {detail: news}));
    }

    // Keeps the still image current, since printing cannot wait for a new one.
    #saveSoon() {
      clearTimeout(this.#saveTimer);
      this.#saveTimer = setTimeout(() => this.#save(), kSaveMs);
    }

    async #save() {
      const saved = await this.program?.ask({call: 'save'});
      if (!saved) return;
      this.#suspended = saved.suspended;
      this.#showPicture(saved.picture, saved.size);
    }

    #surroundings() { return {scale: this.#measure().scale, clicker: this.takesClicker}; }

    // This page fetches a `src` script, because the program's origin may not be allowed to.
    async #openRequest() {
      const request = {call: 'open', suspended: this.#suspended};
      const link = (this.element.getAttribute('link') ?? '').replace(/^[^#]*#(?=.)/, '#');
      const source = new URLSearchParams(link.slice(1)).get('src');
      if (!source) return {...request, link};
      const {href} = Object.assign(document.createElement('a'), {href: source});
      // As `fetchScript` in entries.js does.
      const signal = AbortSignal.timeout(10000);
      const script = await fetch(href, {cache: 'no-store', signal})
          .then(async answer => ({url: href, status: answer.status, text: await answer.text()}))
          .catch(() => ({url: href, status: signal.aborted ? -1 : 0}));
      const absolute = link.replace(/([#&]src=)[^&]+/, `$1${encodeURIComponent(href)}`);
      return {...request, link: absolute, script};
    }

    // ---- The still image ----

    // Returns the size in CSS pixels, and the factor by which a transform scales it. Decks remove
    // distant slides from the layout, so those are displayed for the duration of this call.
    #measure() {
      const {element} = this;
      const restore = [];
      const force = (one, property, value) => {
        restore.unshift([one, one.style.cssText]);
        one.style.setProperty(property, value, 'important');
      };
      // For printing, reveal.js sets the width of the slides only after the page has loaded.
      const slides = isPrintLayout() && !element.closest('.pdf-page') && element.closest('.slides');
      const width = slides && window.Reveal?.getConfig?.().width;
      if (typeof width === 'number') force(slides, 'width', `${width}px`);
      for (let one = element; one && !element.clientWidth; one = one.parentElement) {
        if (getComputedStyle(one).display === 'none') force(one, 'display', 'block');
      }
      const size = [element.clientWidth, element.clientHeight];
      const scale = element.getBoundingClientRect().width / element.offsetWidth || 1;
      for (const [one, text] of restore) one.style.cssText = text;
      return {size: size[0] && size[1] ? size : [960, 540], scale: Math.round(scale * 100) / 100};
    }

    get hasPicture() { return this.#pictured !== null || this.element.hasAttribute('picture'); }

    get needsPicture() {
      const {element} = this;
      if (this.program || (element.hasAttribute('picture') && !this.#pictured)) return false;
      if (!this.#pictured) return true;
      if (!element.clientWidth || !element.clientHeight) return false;
      return this.#measure().size.some((now, i) => Math.abs(now / this.#pictured[i] - 1) > 0.1);
    }

    async drawPicture(painter) {
      const {size, scale} = this.#measure();
      const wanted = isPrintLayout() ? 2 : Math.max(scale * devicePixelRatio, 1);
      const density = Math.min(wanted, kPictureWidthMax / size[0]);
      const request = {...await this.#openRequest(), size, scale: density / devicePixelRatio};
      const picture = await painter.ask({...request, call: 'paint'});
      // If the program has started meanwhile, this image may already be out of date.
      if (!this.program && request.suspended === this.#suspended) this.#showPicture(picture, size);
    }

    #showPicture(picture, size) {
      if (picture) this.#image.src = picture;
      this.#pictured = size;
      scheduleUpdate();
    }
  }

  // ---- Starting and releasing views ----

  const views = new Map();  // The connected views, by element.
  let updateTimer = 0;

  function scheduleUpdate() { updateTimer ||= setTimeout(update, 30); }

  function update() {
    updateTimer = 0;
    if (document.readyState === 'loading') return;
    const all = [...views.values()];
    const running = all.filter(view => view.visible)
        .sort((a, b) => b.touched - a.touched).slice(0, kRunningMax);
    for (const view of all) running.includes(view) ? view.keep() : view.releaseSoon();
    // The visible views start first.
    if (!running.some(view => view.starting)) drawPictures();
  }

  const intersections = new IntersectionObserver(entries => {
    for (const {target, isIntersecting} of entries) {
      if (views.has(target)) views.get(target).intersects = isIntersecting;
    }
    scheduleUpdate();
  });
  const resizes = new ResizeObserver(scheduleUpdate);
  new MutationObserver(scheduleUpdate).observe(
      document, {subtree: true, attributeFilter: ['class', 'hidden', 'aria-hidden', 'clicker']});
  for (const type of ['DOMContentLoaded', 'resize', 'transitionend', 'animationend']) {
    addEventListener(type, scheduleUpdate, true);
  }

  // ---- Still images ----

  const offScreen = () => {
    const box = document.createElement('div');
    box.style = 'position:fixed;top:0;width:1px;height:1px;overflow:hidden;opacity:0';
    box.inert = true;
    return document.documentElement.appendChild(box);
  };

  // Tools print a page when it has loaded, so for them an unfinished frame delays the load event
  // until the images are drawn.
  let loadDelay = null;
  let loadTimer = 0;
  if (document.readyState !== 'complete' && (isPrintLayout() || navigator.webdriver)) {
    loadDelay = offScreen();
    loadDelay.appendChild(document.createElement('iframe')).contentDocument?.open();
    extendLoadDelay();
  }

  function extendLoadDelay() {
    clearTimeout(loadTimer);
    if (loadDelay) loadTimer = setTimeout(allowLoad, kLoadDelayMs);
  }

  function allowLoad() {
    loadDelay?.firstChild.contentDocument?.close();
    loadDelay?.remove();
    loadDelay = null;
  }

  let isDrawing = false;

  // Draws all missing images with one instance of the program.
  async function drawPictures() {
    const next = () => {
      const waiting = [...views.values()].filter(view => view.needsPicture);
      return waiting.find(view => !view.hasPicture) ?? waiting[0];
    };
    if (isDrawing) return;
    if (next()) {
      isDrawing = true;
      const box = offScreen();
      const painter = new Program(box);
      // By the time that the program has started, the deck has laid out its slides.
      await painter.ask({call: 'configure', scale: 1});
      for (let view; (view = next()); extendLoadDelay()) await view.drawPicture(painter);
      painter.close();
      box.remove();
      isDrawing = false;
    }
    if ([...views.values()].every(view => view.hasPicture || view.program?.ended)) allowLoad();
  }

  // ---- The clicker ----
  //
  // Whether a view has another step is known only after a message to its frame. Each key is
  // therefore taken from the page and, if no view uses it, sent to the page again.

  const kForward = {
    PageDown: true, ArrowRight: true, ArrowDown: true, ' ': true,
    PageUp: false, ArrowLeft: false, ArrowUp: false,
  };
  let clicks = Promise.resolve();
  let pendingClicks = 0;
  let isResending = false;

  function resend({key, code, keyCode, shiftKey}) {
    isResending = true;
    for (const type of ['keydown', 'keyup']) {
      document.body.dispatchEvent(new KeyboardEvent(
          type, {key, code, keyCode, which: keyCode, shiftKey, bubbles: true, cancelable: true}));
    }
    isResending = false;
  }

  const precedes = (a, b) => a.compareDocumentPosition(b) & Node.DOCUMENT_POSITION_FOLLOWING;

  // Returns the views that get a step, in order. `focused` is the view with the focus, if any.
  function viewsToStep(forward, focused) {
    // A slide's later fragments appear after the view's last step, so they also disappear first.
    const waitsForFragments = ({element}) => !forward &&
        [...element.closest(kSlide)?.querySelectorAll(kShownFragment) ?? []].some(
            fragment => precedes(element, fragment));
    const takesKey = view => view.takesClicker ||
        (view === focused && !view.element.closest(kSlide));
    return [...views.values()]
        .filter(view => takesKey(view) && view.visible && !view.element.closest(kBlankScreen))
        .filter(view => !waitsForFragments(view))
        .sort((a, b) => Boolean(precedes(a.element, b.element)) === forward ? -1 : 1);
  }

  const directionOf = ({key, shiftKey}) => shiftKey ? (key === ' ' ? false : null) : kForward[key];

  function click(key, focused) {
    const forward = directionOf(key);
    pendingClicks += 1;
    clicks = clicks.then(async () => {
      for (const view of viewsToStep(forward, focused)) {
        if (await view.step(forward)) return;
      }
      resend(key);
    }).finally(() => { pendingClicks -= 1; });
  }

  function onKeyInView(view, key) {
    typeof directionOf(key) === 'boolean' ? click(key, view) : resend(key);
  }

  addEventListener('keydown', event => {
    const forward = directionOf(event);
    if (isResending || typeof forward !== 'boolean') return;
    if (event.ctrlKey || event.altKey || event.metaKey) return;
    const [target] = event.composedPath();
    const controls = `input, textarea, select, audio, video${event.key === ' ' ? ', button' : ''}`;
    if (target.isContentEditable || target.matches?.(controls)) return;
    if (!pendingClicks && !viewsToStep(forward).length) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    click(event);
  }, true);

  // ---- The element ----

  customElements.define('raftarium-view', class extends HTMLElement {
    #view = new View(this);

    connectedCallback() {
      this.#view.connect();
      views.set(this, this.#view);
      intersections.observe(this);
      resizes.observe(this);
      scheduleUpdate();
    }

    disconnectedCallback() {
      views.delete(this);
      intersections.unobserve(this);
      resizes.unobserve(this);
      this.#view.close();
    }

    // Runs a script command, even if the view is hidden. Resolves to the reply of `raftarium drive`.
    async send(line) {
      const reply = this.isConnected && await this.#view.send(String(line));
      return reply || {ok: false, error: 'Raftarium is not running in this view'};
    }
  });
}
