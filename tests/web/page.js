// End-to-end tests of the web app, started by tests/web/run_in_browser. A failure saves a
// screenshot in build/.
'use strict';
const assert = require('assert/strict');
const {execFileSync} = require('child_process');
const {randomBytes} = require('crypto');
const {mkdtempSync, readdirSync, readFileSync, writeFileSync} = require('fs');
const {after, test} = require('node:test');
const {tmpdir} = require('os');
const {pathToFileURL} = require('url');
const {Browser, serve, until} = require('./browser.js');
const {finishLesson, solutionsOf} = require('./student.js');
const {Walk} = require('./walk.js');

const [native, name] = process.argv.slice(2);
const folder = process.env.RAFTARIUM_PAGE ?? 'build/page';
const kMoment = '#first-election&at=400ms';
const kLesson = '#lesson-00-why-consensus';
const kElectionLesson = '#lesson-01-leader-election';
let browser;

after(() => browser?.close());

// ---- Helpers ----

// Injected before the page's scripts. Sets a phone-sized canvas, and records errors and screen
// reader announcements. `still` prefers reduced motion, which stops the start page's cluster. `gpu`
// passes off the browser's emulated GPU as a real one, so that the app draws with WebGL.
function prelude(
    {size = [360, 560], language = 'en-US', offline = false, still = false, gpu = false}) {
  if (size) {
    document.write(`<style>#canvas { width: ${size[0]}px; height: ${size[1]}px }
        .lesson #canvas { height: ${size[1] / 2}px }</style>`);
  }
  Object.defineProperty(navigator, 'language', {value: language});
  if (!offline) delete Navigator.prototype.serviceWorker;
  if (still) window.matchMedia = query => ({matches: query.includes('reduced-motion'), addEventListener() {}});
  Object.assign(window, {faults: [], heard: [], queries: 0});
  if (gpu) {
    const {getContext} = HTMLCanvasElement.prototype;
    HTMLCanvasElement.prototype.getContext = function(kind, options) {
      return getContext.call(this, kind, {...options, failIfMajorPerformanceCaveat: false});
    };
    const {getParameter} = WebGL2RenderingContext.prototype;
    WebGL2RenderingContext.prototype.getParameter = function(what) {
      const kUnmaskedRenderer = 0x9246;
      queries += 1;
      return [kUnmaskedRenderer, this.RENDERER].includes(what) ? 'GPU' : getParameter.call(this, what);
    };
  }
  addEventListener('error', event => faults.push(event.message));
  addEventListener('DOMContentLoaded', () => new MutationObserver(changes => {
    const added = changes.flatMap(change => [...change.addedNodes]);
    heard.push(...added.flatMap(node => node.textContent.split('\n')));
  }).observe(document.getElementById('said'), {childList: true}));
  // Extend the timeouts for storage and for a long press, which expire on a loaded machine, and
  // remove the pause between announcements.
  const {setTimeout} = window;
  window.longer = {2000: 1e6, 400: 5000, 500: 1e6, 450: 0, 15000: 1e6};
  window.setTimeout = (what, after) =>
      longer[after] === 0 ? queueMicrotask(what) : setTimeout(what, longer[after] ?? after);
}

// Serves the app. `also` runs after the prelude; the other options go to `prelude` and `serve`.
const site = ({also = () => {}, files, headers, ...options} = {}) =>
    serve(folder,
          {files, headers, first: `(${prelude})(${JSON.stringify(options)}); (${also})();`});

// Like `site`, but holds back the second half of the program until `sendProgram` is called.
async function siteWithSlowProgram(options) {
  const bytes = readFileSync(`${folder}/program.bin`);
  const half = Math.floor(bytes.length / 2);
  let response;
  const {url} = await site({...options, files: {'program.bin'(one) {
    response = one;
    response.write(bytes.subarray(0, half));
  }}});
  return {url, sendProgram: () => response.end(bytes.subarray(half))};
}

const run = (...all) => browser.run(...all);
const waitInPage = (what, ...all) => until(what, () => run(...all));
const waitForAnnouncement = text =>
    waitInPage(`"${text}"`, one => heard.some(line => line.includes(one)), text);
// Avoids `run`, whose eval is forbidden in a sandbox and under a strict policy.
const pageText = () => browser.script('return document.body.innerText');
const waitForText = text => until(`"${text}"`, async () => (await pageText()).includes(text));
const ask = line => run(text => JSON.stringify(answer(text)), line);
const waitForStart = () => waitInPage('the program', () => progressBar.hidden && isRunning);
const waitForIdle = () => waitInPage('drawing to stop', () => !frameRequest);

// Waits until the last input has been processed. WebKit's driver sometimes loses the result.
const waitForFrames = () => waitInPage('four frames', async () => {
  for (let i = 0; i < 4; ++i) await new Promise(requestAnimationFrame);
  return true;
});

async function visit(link = '', options = {}) {
  const there = await site(options);
  await browser.go(there.url + link);
  await waitForStart();
  await waitForFrames();
  return there;
}

async function reload() {
  await browser.go();
  await waitForStart();
}

async function press(...chords) {
  for (const chord of chords) {
    await browser.press(chord);
    await waitForFrames();
  }
}

// Runs the action that the command palette lists first for `words`.
async function palette(words) {
  await press('Control+k');
  await waitInPage('the palette', () => dialog.querySelector('input:focus'));
  for (const letter of words) await browser.press(letter);
  await waitForIdle();
  await press('Enter');
}

let lastClick = {at: [0, 0], time: 0};

// Makes a single click. `where` is a position in the window, or the beginning of a button's accessible name.
async function click(kind, where) {
  const at = Array.isArray(where) ? where : await waitInPage(`the button "${where}"`, label => {
    const control = [...document.querySelectorAll('button:enabled, a[href]')].find(
        one => (one.getAttribute('aria-label') ?? one.textContent).startsWith(label));
    control.scrollIntoView({block: 'nearest'});
    const {x, y, width, height} = control.getClientRects()[0];
    return [Math.round(x + width / 2), Math.round(y + height / 2)];
  }, where);
  if (Math.hypot(at[0] - lastClick.at[0], at[1] - lastClick.at[1]) < 30)
    await until('the time for a double click to pass', () => Date.now() > lastClick.time + 450);
  if (kind === 'touch' && name === 'webkit' && at === where) {
    // WebKit's driver turns touches into mouse events, so dispatch the touch events directly.
    await run((clientX, clientY) => {
      canvas.setPointerCapture = () => {};
      const target = document.elementFromPoint(clientX, clientY);
      for (const type of ['pointerdown', 'pointerup']) {
        target.dispatchEvent(new PointerEvent(type, {pointerType: 'touch', bubbles: true, clientX, clientY}));
      }
    }, ...at);
  } else {
    await browser.click(kind, at);
  }
  await waitForFrames();
  lastClick = {at, time: Date.now()};
}

// Returns the red channel of a rectangle of the next frame.
const pixels = (...part) => run((x, y, wide, tall) => {
  draw();
  const copy = Object.assign(document.createElement('canvas'), {width: wide, height: tall});
  copy.getContext('2d').drawImage(canvas, -x, -y);
  return [
    ...copy.getContext('2d').getImageData(0, 0, wide, tall).data.filter((_, i) => i % 4 === 0)
  ];
}, ...part);

const stored = () => run(() => new Promise(resolve => {
  indexedDB.open('raftarium').onsuccess = ({target: {result: database}}) => {
    database.transaction('files').objectStore('files').getAll().onsuccess = ({target}) => {
      database.close();
      resolve(target.result.map(file => new TextDecoder().decode(file)).join());
    };
  };
}));
const waitUntilStored = text => until(`"${text}" to be stored`, async () => (await stored()).includes(text));

// Runs in the page.
function sharedProgress() {
  shareProgress();
  return JSON.parse(localStorage.getItem(kProgressKey)).progress;
}

async function command(line) {
  assert.ok(JSON.parse(await ask(line)).ok, line);
  await run(() => wake());
}

async function attempt(title, body) {
  try {
    browser ??= await Browser.open(name);
    await body();
    assert.deepEqual(await browser.script('return window.faults ?? []'), []);
  } catch (error) {
    const file = `build/page-fault-${name}-${title.replace(/\W+/g, '-')}.png`;
    await browser?.picture().then(bytes => writeFileSync(file, bytes), () => {});
    await browser?.close();
    browser = null;
    throw error;
  }
}

// Browsers and drivers are flaky. The first test case that fails is retried once in a new browser,
// and the retry is reported.
let retried = false;
const testAll = (title, body) => test(title, context => attempt(title, body).catch(error => {
  if (retried) throw error;
  retried = true;
  context.diagnostic(`retried after: ${error.message}`);
  return attempt(title, body);
}));
// To save time, the other cases run only with RAFTARIUM_FULL=1, in Chromium and Firefox.
const runsExtended = name !== 'webkit' && Boolean(process.env.RAFTARIUM_FULL);
const testExtended = runsExtended ? testAll : () => {};
// Registers a case once for each renderer. `body` passes its argument on to `site`.
function withEachRenderer(register, title, body) {
  register(`${title}, in software`, () => body({gpu: false}));
  register(`${title}, with WebGL`, () => body({gpu: true}));
}

// ---- The lesson on leader election ----

const kStartCourse = 'Start the course';
// Positions on the picture, which has 360 by 280 pixels and begins below the title.
const kS3 = [226, 255], kS1 = [180, 114];
// The first row of S1's menu. Rows are taller for a finger.
const kFirstRow = {mouse: [220, 163], touch: [220, 168]};
const kShowSolution = {clicks: ['Show solution'], keys: ['PageDown']};
const kSteps = [
  {text: 'This cluster of five'},
  {text: 'Which server will time out first?', clicks: [kS3], keys: ['3']},
  {text: 'You are the network', ...kShowSolution},
  {text: 'A vote counts when'},
  {text: 'Messages now travel', clicks: [kS1, kFirstRow], keys: ['PageDown']},
  {text: 'S1 heard nothing'},
  {text: 'Why three votes?', ...kShowSolution},
  {text: 'S1 and S3 both lead'},
  {text: 'Whose votes should', clicks: ['Over half of all'], keys: ['2']},
  {text: 'Raft requires a majority', clicks: ['2'], keys: ['2']},
  {text: 'Four servers elect a leader'},
  {text: 'A server that restarts', ...kShowSolution},
  {text: 'No server is special'},
  {text: 'is called failover'},
  {text: 'A follower that hears from no leader', clicks: [], keys: []},
];

// The animations between lesson steps would dominate the run time.
function speedUpClock() {
  const now = performance.now.bind(performance);
  performance.now = () => 8 * now();
}

for (const device of ['mouse', 'keys', 'touch']) {
  testAll(`lesson 1 to its end by ${device}, each text read aloud once`, async () => {
    await visit(kElectionLesson, {also: speedUpClock});
    for (const {text, clicks = ['Continue'], keys = ['Space']} of kSteps) {
      await waitForAnnouncement(text);
      await waitForFrames();
      const lines = await run(() => heard.splice(0));
      assert.equal(lines.filter(line => line.includes(text)).length, 1, lines.join('\n'));
      if (device === 'keys') await press(...keys);
      for (const at of device === 'keys' ? [] : clicks) await click(device, at[device] ?? at);
    }
  });
}

// ---- The style sheet ----

testAll("every button in a lesson's header is visible, also under the pointer", async () => {
  await visit(kLesson, {size: null, still: true});
  await waitForIdle();
  const looksOf = async button => {
    // WebKit's driver returns a blank screenshot of an element, and does not wait for the paint.
    if (name === 'webkit') return waitForFrames().then(() => browser.send('/screenshot'));
    const [id] = Object.values(button);
    return browser.send(`/element/${id}/screenshot`);
  };
  for (const button of await browser.script('return [...document.querySelectorAll("header button")]')) {
    const key = await browser.script('return arguments[0].dataset.key', button);
    const actions = [{type: 'pointerMove', origin: button, x: 0, y: 0}];
    await browser.send('/actions', {actions: [{type: 'pointer', id: 'mouse', actions}]});
    const shown = await looksOf(button);
    await browser.script('arguments[0].style = "color: transparent; background-image: none"', button);
    assert.ok(await looksOf(button) !== shown, `the button "${key}" has neither text nor an icon`);
  }
});

testAll('menus and dialogs show their contents on every page of forms', async () => {
  const pages = [['Scenarios', ''], ['the rules', '#open=rules'], ['the exam', '#open=exam'], ['Model checker', kMoment]];
  for (const [title, link] of pages) {
    await visit(link, {size: null, still: true});
    if (!link.startsWith('#open')) await palette(title.toLowerCase());
    await waitInPage(title, () => hasLayout('page'));
    for (const opened of ['Tools', 'Menu', 'Settings']) {
      // The button Tools is hidden in a narrow window.
      await run(key => operate(key), opened === 'Tools' ? 'tools' : 'menu');
      if (opened === 'Settings') await click('mouse', 'Settings');
      await waitInPage(opened, () => dialog.open);
      const height = await run(() => dialog.offsetHeight);
      assert.ok(height > 150, `${opened} is ${height} pixels high on ${title}`);
      await press('Escape');
      await waitInPage(`${opened} to close`, () => !dialog.open);
    }
  }
});

const kDevices = [['laptop', 1280, 720, 'mouse'], ['phone', 390, 664, 'touch']];
if (runsExtended) kDevices.push(['small phone', 320, 568, 'touch'], ['phone on its side', 844, 340, 'touch']);
for (const [device, width, height, pointer] of name === 'chromium' ? kDevices : []) {
  testAll(`a walk on a ${device} can use every control, and always finds a way back`, async () => {
    const mobile = pointer === 'touch';
    const walk = new Walk(browser, () => visit('', {size: null, still: true, also: speedUpClock}), pointer);
    try {
      await browser.devtools('Emulation.setDeviceMetricsOverride',
                             {width, height, screenWidth: width, screenHeight: height, deviceScaleFactor: 1, mobile});
      await browser.devtools('Emulation.setTouchEmulationEnabled', {enabled: mobile});
      await walk.run();
    } finally {
      await browser.devtools('Emulation.setTouchEmulationEnabled', {enabled: false});
      await browser.devtools('Emulation.clearDeviceMetricsOverride');
    }
    assert.deepEqual(walk.faults, []);
    assert.ok(walk.places.size >= 26, `it found only ${[...walk.places].join(', ')}`);
  });
}

testAll('a frame of the start page that changes only the canvas does not search the document', async () => {
  await visit('');
  assert.equal(await run(() => {
    let count = 0;
    document.querySelectorAll = () => (count += 1, []);
    draw();
    delete document.querySelectorAll;
    return count;
  }), 0);
});

// ---- Accessibility ----

testAll('every lesson can be finished by roles and names, and its tasks by named buttons', async () => {
  await visit(kLesson, {size: [240, 240], still: true, also: () => {
    // Time passes only when the student waits.
    let now = 0;
    performance.now = () => now += 0.01;
    window.advance = () => { now += 500; draw(); };
  }});
  const files = readdirSync('assets/scenarios').filter(file => /^(lesson-|your-raft)/.test(file));
  assert.ok(files.length >= 24);
  const failures = [];
  for (const file of files) {
    const solutions = solutionsOf(`assets/scenarios/${file}`);
    await run(link => { pass(program, 'point'); call('open_entry', link); draw(); draw(); }, `#${file.slice(0, -5)}`);
    const result = await run(finishLesson, solutions).catch(error => error.message);
    // Only a task that the student has solved is saved with its commands.
    const {places} = await run(sharedProgress);
    const solved = places.find(({lesson}) => lesson === file.slice(0, -5)).answers
        .filter(answer => answer.commands.length > 0);
    if (solved.length !== solutions.length || result !== '')
      failures.push(`${file}: ${result}; ${solved.length} tasks solved`);
  }
  assert.deepEqual(failures, []);
});

testAll('a glossary link opens a dialog, and Escape returns the focus to the link', async () => {
  await visit(kElectionLesson);
  assert.equal(await run(() => document.title), '1. Leader election – Raftarium');
  await run(() => content.querySelector('a').focus());
  await press('Enter');
  await waitInPage('the definition', () => dialog.open && dialog.contains(document.activeElement));
  await press('Escape');
  await waitInPage('the link', () => !dialog.open && document.activeElement.matches('.texts a'));
  await waitForText('This cluster of five');
});

testAll("the sandbox's text view appears with the focus, acts, and announces errors", async () => {
  await visit(kMoment, {size: null});
  await press('Shift+Tab');
  await waitInPage('the text view', () => getComputedStyle(textView).clipPath === 'none');
  await click('mouse', 'Crash S');
  await waitForAnnouncement(' crashed');
  await waitForText('Crashed');
  await run(() => textView.querySelector('input').focus());
  await press(...'crsh', 'Enter');
  await waitForAnnouncement('crsh');
});

testAll('forms: Tab reaches every control, and each has a name', async () => {
  await visit(kMoment, {size: null, still: true});
  for (const words of ['settings', 'export a figure', 'model checker']) {
    await palette(words);
    await waitInPage(words, () => dialog.open || hasLayout('page'));
    const faults = await run(() => [...(dialog.open ? dialog : content).querySelectorAll('button, input')]
        .filter(one => one.tabIndex < 0 || !(one.ariaLabel ?? (one.labels[0] ?? one).textContent))
        .map(one => one.outerHTML));
    assert.deepEqual(faults, []);
    await press('Escape');
    await waitInPage('the sandbox', () => !dialog.open && hasLayout('drawn'));
  }
  await palette('settings');
  await press('Tab', 'Tab', 'Tab', 'Tab', 'ArrowRight');
  await waitInPage('the dark theme', () => root.classList.contains('dark'));
  await press('ArrowLeft', 'Escape');
  await waitInPage('the light theme', () => root.classList.contains('light') && !dialog.open);
});

if (name === 'chromium') {
  testAll('on a phone, the picture has one size, and all answers are on the screen', async () => {
    // Returns the pages on which an answer or the main button is cut off, and the picture's heights.
    const read = (id, language) => run((link) => {
      const cutOff = [], heights = new Set();
      for (let page = 1, last = 1; page <= last; ++page) {
        pass(program, 'point'); call('open_entry', `${link}&page=${page}`);
        for (let i = 0; i < 3; ++i) draw();
        last = Number(header.querySelector('.progress').textContent.split('/')[1]);
        heights.add(canvas.clientHeight);
        const isBelow = one => one.getBoundingClientRect().bottom + scrollY > 665;
        // Below several choices, the main button appears with the first selection.
        const controls = content.querySelectorAll('.choices > *, .act, .primary, .several ~ *');
        if ([...controls].some(isBelow))
          cutOff.push(`${link}, page ${page}`);
      }
      return {cutOff, heights: [...heights]};
    }, `#${id}&lang=${language}`);
    try {
      await browser.devtools('Emulation.setDeviceMetricsOverride',
                             {width: 390, height: 664, deviceScaleFactor: 1, mobile: true});
      await browser.devtools('Emulation.setTouchEmulationEnabled', {enabled: true});
      await visit(kLesson, {size: null, still: true});
      const files = readdirSync('assets/scenarios').filter(file =>
          readFileSync(`assets/scenarios/${file}`, 'utf8').includes('\n# core: yes'));
      const results = [];
      for (const language of runsExtended ? ['en', 'zh'] : ['en']) {
        for (const file of files) results.push(await read(file.slice(0, -5), language));
      }
      assert.ok(results.length >= 12);
      assert.deepEqual(results.flatMap(one => one.cutOff), []);
      assert.equal(new Set(results.flatMap(one => one.heights)).size, 1);
    } finally {
      await browser.devtools('Emulation.setTouchEmulationEnabled', {enabled: false});
      await browser.devtools('Emulation.clearDeviceMetricsOverride');
    }
  });

  testAll('a finger that scrolls from a slider leaves it alone; a drag and a tap move it', async () => {
    const touch = (type, ...touchPoints) => browser.devtools('Input.dispatchTouchEvent', {type, touchPoints});
    const value = () => run(() => document.querySelector('.form [type=range]').ariaValueText);
    // `along` is a fraction of the slider's width.
    const swipe = async (along, right, down) => {
      const [x, y] = await run(fraction => {
        const slider = document.querySelector('.form [type=range]');
        slider.scrollIntoView({block: 'center'});
        const box = slider.getBoundingClientRect();
        return [box.x + fraction * box.width, box.y + box.height / 2];
      }, along);
      await touch('touchStart', {x, y});
      for (let i = 1; i <= 5; ++i) await touch('touchMove', {x: x + right * i / 5, y: y + down * i / 5});
      await touch('touchEnd');
      await waitForIdle();
    };
    try {
      await browser.devtools('Emulation.setDeviceMetricsOverride',
                             {width: 390, height: 844, deviceScaleFactor: 1, mobile: true});
      await browser.devtools('Emulation.setTouchEmulationEnabled', {enabled: true});
      await visit('#replication', {size: null, still: true});
      await palette('Options');
      const first = await until('a slider', value);
      await swipe(0.9, 0, 0);
      const tapped = await value();
      assert.notEqual(tapped, first);
      await swipe(0.9, -100, 0);
      const dragged = await value();
      assert.notEqual(dragged, tapped);
      await swipe(0.9, 0, -120);
      assert.equal(await value(), dragged);
    } finally {
      await browser.devtools('Emulation.setTouchEmulationEnabled', {enabled: false});
      await browser.devtools('Emulation.clearDeviceMetricsOverride');
    }
  });

  testAll("a lesson's main button is in sight sideways and before a class; tables and Size fit a phone", async () => {
    const resize = (width, height) => browser.devtools(
        'Emulation.setDeviceMetricsOverride', {width, height, deviceScaleFactor: 1, mobile: true});
    const open = link => run(one => { pass(program, 'point'); call('open_entry', one); for (let i = 0; i < 3; ++i) draw(); }, link);
    try {
      await resize(844, 340);
      await visit(kLesson, {size: null, still: true});
      for (const page of [1, 11]) {
        await open(`${kElectionLesson}&page=${page}`);
        assert.ok(await run(() => [canvas, content.querySelector('.primary')].every(one => {
          const {top, bottom} = one.getBoundingClientRect();
          return top >= 0 && bottom <= innerHeight + 1;
        })), `page ${page}`);
      }
      await resize(1280, 720);
      await open('#lesson-14-persistent-state&page=13');
      await run(() => { root.classList.add('presented'); fitNarration(); });
      assert.ok(await run(() => root.scrollHeight <= 721), 'a presented page');
      await resize(390, 664);
      await open('#lesson-00-why-consensus&page=12');
      await waitForText('Show solution');
      assert.ok(await run(() => {
        const [links, back] = ['div', '.back'].map(one => content.querySelector(`.navigation ${one}`).getBoundingClientRect());
        return links.bottom <= back.top;
      }), "a task's links leave the place of Continue empty");
      await open('#open=exam');
      await waitForText('Question 1 of');
      // The exam is random, and only some of its questions have a table.
      await run(() => {
        for (let i = 0; i < 30 && !content.querySelector('.table'); ++i) { operate('exam ###next'); draw(); draw(); }
      });
      assert.equal(await waitInPage('a table', () => getComputedStyle(content.querySelector('.table')).overflowX), 'auto');
      await run(() => root.style.setProperty('--size', 3));
      assert.equal(await run(() => getComputedStyle(root).fontSize), '26px');
    } finally {
      await browser.devtools('Emulation.clearDeviceMetricsOverride');
    }
  });

  testAll('zooming does not shrink the text, and at 320 pixels nothing overlaps or is cut off', async () => {
    const resize = (width, height, deviceScaleFactor) => browser.devtools(
        'Emulation.setDeviceMetricsOverride', {width, height, deviceScaleFactor, mobile: false});
    const fontSize = () => run(() => getComputedStyle(content.querySelector('p.strong')).fontSize);
    const faultsOfLayout = () => run(() => {
      const boxes = [...document.querySelectorAll('h1, button, canvas, .texts p:not(:has(button))')]
          .map(one => [one.textContent, one.getBoundingClientRect()]);
      const overlap = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
          Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
      return boxes.filter(([, box], i) => box.left < 0 || box.right > innerWidth ||
          boxes.slice(0, i).some(([, other]) => overlap(box, other))).map(([text]) => text);
    });
    try {
      await resize(1280, 720, 1);
      await visit(`${kElectionLesson}&page=7`, {size: null});
      const size = await fontSize();
      await resize(640, 360, 2);
      await waitForFrames();
      assert.equal(await fontSize(), size);
      await resize(320, 256, 1);
      await click('mouse', 'Text view');
      for (const link of [`${kElectionLesson}&page=7`, `${kElectionLesson}&page=11&lang=zh`]) {
        await run(one => { pass(program, 'point'); call('open_entry', one); wake(); }, link);
        await waitForIdle();
        assert.deepEqual(await faultsOfLayout(), []);
      }
      await run(() => { pass(program, 'point'); call('open_entry', '#lesson-07-log-repair&page=3'); wake(); });
      await waitForIdle();
      await run(() => textView.querySelector('.table[tabindex="0"]').focus());
      await press('ArrowRight');
      await waitInPage('the table to scroll', () => document.activeElement.scrollLeft > 0);
      await visit('', {size: null, still: true});
      assert.deepEqual(await faultsOfLayout(), []);
    } finally {
      await browser.devtools('Emulation.clearDeviceMetricsOverride');
    }
  });
}

testAll('the first page is visible before the program, which follows a link that has changed', async () => {
  const {url, sendProgram} = await siteWithSlowProgram();
  await browser.go(url + kElectionLesson);
  await waitForText('This cluster of five');
  assert.ok(await run(() => splash.hidden && !progressBar.hidden));
  await waitInPage('the script of the program', () => typeof start === 'function');
  await run(() => { location.hash = '#your-raft'; });
  await waitForFrames();
  sendProgram();
  await waitForAnnouncement(/^say "(.*?)"/m.exec(readFileSync('assets/scenarios/your-raft.raft', 'utf8'))[1]);
});

testAll("a tool from the start page's menu opens without the text view", async () => {
  await visit('', {still: true});
  for (const label of ['Tools', 'State editor']) await click('mouse', label);
  await waitInPage('the tool', () => hasLayout('drawn') && !dialog.open);
  await waitForFrames();
  assert.ok(await run(() => !hasLayout('shows-text') && document.activeElement === canvas));
});

testExtended('a demonstration is read aloud once', async () => {
  await visit('#leader-crash', {also: speedUpClock});
  const texts =
      [...readFileSync('assets/scenarios/leader-crash.raft', 'utf8').matchAll(/^say "(.*?)"/gm)];
  await waitForAnnouncement(texts[0][1]);
  await press('PageDown');
  await waitForAnnouncement(texts[1][1]);
  await waitForIdle();
  assert.equal((await run(() => heard)).filter(line => line === texts[1][1]).length, 1);
});

// ---- The presenter view ----

const slideLink = () => run(() => read('link_to_slide'));
const waitForPage = number =>
    until(`slide ${number}`, async () => (await slideLink()).includes(`page=${number}&`));
const switchTo = handle => browser.send('/window', {handle});

// Opens the projector's window, and returns its handle once it shows a slide.
async function openProjector() {
  const before = await browser.send('/window/handles');
  await press('v');
  await waitInPage('a slide on the projector', () => projector.pixels.image.data.includes(255));
  return (await browser.send('/window/handles')).find(handle => !before.includes(handle));
}

const closeWindow = () => browser.send('/window', undefined, 'DELETE');

if (name === 'chromium') {
  testAll('the presenter view survives a pop-up blocker, and the loss of either window', async () => {
    await visit('#lecture-1&page=2', {size: [640, 360], gpu: true});
    const main = await browser.send('/window');
    await run(() => { [window.realOpen, window.open] = [window.open, () => null]; });
    await press('v');
    await waitForText('Allow pop-ups');
    await run(() => { window.open = window.realOpen; });

    const projected = () => run(() => projector.canvas.toDataURL());
    const popup = await openProjector();
    const second = await projected();
    await switchTo(popup);
    await browser.press('PageDown');
    await switchTo(main);
    await waitForPage(3);
    await until('the projector to follow', async () => await projected() !== second);
    await click('mouse', [50, 281]);  // Previous.
    await waitForPage(2);
    await until('the projector to go back', async () => await projected() === second);

    await switchTo(popup);
    await closeWindow();
    await switchTo(main);
    await waitInPage('the presenter view to end', () => projector === null);
    await press('PageDown');
    await waitForPage(3);

    const secondPopup = await openProjector();
    await closeWindow();
    await switchTo(secondPopup);
    await waitForStart();
    await waitForPage(3);
    // The other cases expect a browser with its usual window.
    await browser.close();
    browser = await Browser.open(name);
  });
}

// ---- Returning to the page ----

// A WebDriver request can be lost during a navigation that the page starts, so the page signals
// when it has loaded. `after` performs an action and waits for that signal.
function loadSignal() {
  let loads = 0;
  return {
    files: {
      'other.html': '<script>onpageshow = () => fetch("bell", {method: "POST"})</script>',
      bell(response) { loads += 1; response.end(); },
    },
    async after(action) {
      const before = loads;
      await action();
      await until('the page to be there', () => loads > before);
    },
  };
}
const goBack = () => run(() => void setTimeout(() => history.back(), 200));

testAll('returning in the same tab resumes the run', async () => {
  const signal = loadSignal();
  const {url} = await site({files: signal.files, also: () => {
    performance.mark = what => what === 'running' && fetch('bell', {method: 'POST'});
  }});
  await signal.after(() => browser.go(url + kMoment));
  await waitForStart();
  for (let i = 0; i < 2; ++i) {
    await command(`bookmark "visit ${i}"`);
    await waitUntilStored(`visit ${i}`);
    // The page saves the last command when it is left. WebKit drops that write.
    await signal.after(() => run(() => void setTimeout(() => {
      answer('put x 1');
      location = 'other.html';
    }, 200)));
    await signal.after(() => i === 0 ? browser.go(url) : goBack());
    await until('the bookmark', async () => (await ask('branches')).includes(`visit ${i}`));
  }
});

if (name === 'webkit') {
  testAll('ten links open one after another in the same tab', async () => {
    const {url} = await site();
    for (let i = 0; i < 10; ++i) {
      await browser.go(`${url}?${i}${kMoment}`);
      await waitForStart();
      await ask('put x 1');
    }
  });
}

testAll('an unresponsive database neither blocks startup nor is overwritten', async () => {
  await visit(kMoment, {also: () => {
    if (!sessionStorage.silent) return;
    window.longer[2000] = 2000;
    const request = {};
    const {open} = IDBFactory.prototype;
    IDBFactory.prototype.open = (...all) => {
      IDBFactory.prototype.open = open;
      window.answerAtLast = () => new Promise(resolve => {
        indexedDB.open(...all).onsuccess = ({target: {result}}) =>
            resolve(Object.assign(request, {result}).onsuccess());
      });
      return request;
    };
  }});
  await command('bookmark "precious"');
  await waitUntilStored('precious');
  await run(() => { sessionStorage.silent = 1; });
  await reload();
  await waitForText('will not be saved');
  await waitInPage('the question to the database', () => !!window.answerAtLast);
  await run(() => answerAtLast());
  const before = await stored();
  await command('bookmark "fleeting"');
  await run(() => { program._save_now(); draw(); });
  assert.match(before, /precious/);
  assert.equal(await stored(), before);
});

// Opens `address` in a new tab, and returns the handle of the previous one.
async function openTab(address) {
  const previous = await browser.send('/window');
  await switchTo((await browser.send('/window/new', {type: 'tab'})).handle);
  await browser.go(address);
  await waitForStart();
  return previous;
}

if (name === 'chromium') {
  testAll('a tap on the canvas does not also press the HTML that it opens', async () => {
    await visit(kMoment);
    await run(() => canvas.addEventListener('pointerup', () => {
      const button = document.body.appendChild(document.createElement('div'));
      button.style = 'position: fixed; inset: 0; z-index: 9';
      button.onclick = () => { window.pressed = true; };
      setTimeout(() => { window.pressed ??= false; }, 600);
    }));
    await click('touch', [20, 200]);
    await waitInPage('the tap', () => 'pressed' in window);
    assert.equal(await run(() => pressed), false);
  });

  // Returns the bookmarks of each autosave that the program in this tab has.
  const bookmarksOfRuns = () => run(() => {
    const runs = `${kHome}/.local/state/raftarium/runs/`;
    return program.FS.readdir(runs).filter(file => file.endsWith('.raft')).map(file =>
        program.FS.readFile(runs + file, {encoding: 'utf8'}).match(/(?<=^bookmark ").*(?=")/gm).join()).sort().join('; ');
  });
  const waitForRuns = text => until(`the runs "${text}"`, async () => await bookmarksOfRuns() === text);

  testAll("a reload shows the run of its tab, and each tab lists the other's run", async () => {
    const {url} = await visit(kMoment);
    await command('bookmark "first tab"');
    await waitUntilStored('first tab');
    const firstTab = await openTab(url + kMoment);
    await command('bookmark "second tab"');
    await waitUntilStored('second tab');
    await closeWindow();
    await switchTo(firstTab);
    await waitForRuns('first tab; second tab');
    await reload();
    assert.match(await ask('branches'), /first tab/);
  });

  testAll('two tabs that resume one run and act in it replace its entry with two', async () => {
    const {url} = await visit(kMoment, {still: true});
    await command('crash S2');
    await command('bookmark "common"');
    await waitUntilStored('common');
    await reload();
    const firstTab = await openTab(url);
    await palette('recent work');
    await click('mouse', 'S2 was made to crash');
    await until('the run', async () => (await ask('branches')).includes('common'));
    await command('bookmark "second tab"');
    await waitUntilStored('second tab');
    await closeWindow();
    await switchTo(firstTab);
    await waitForRuns('common,second tab');
    await command('bookmark "first tab"');
    await waitUntilStored('first tab');
    await reload();
    await waitForRuns('common,first tab; common,second tab');
    assert.match(await ask('branches'), /first tab/);
  });
}

testAll('a reload keeps the actions of a run', async () => {
  for (const link of [kMoment, '#open=sandbox']) {
    await visit(link);
    await press('2', 'c');
    await waitUntilStored('crash S2');
    await reload();
    assert.equal(JSON.parse(await ask('state S2')).servers[0].up, false, link);
  }
});

testAll('a challenge resumes after a reload and from its link, and is solved by keys', async () => {
  const there = await visit('#challenge-majority');
  await waitForText('S3 needs [], and has that.');
  await press('3', 'c');
  await waitUntilStored('crash S3');
  await reload();
  await browser.go('about:blank');
  await browser.go(`${there.url}#challenge-majority`);
  await waitForStart();
  await waitForFrames();
  assert.equal(JSON.parse(await ask('state S3')).servers[0].up, false);
  assert.ok(!JSON.parse(await ask('release timers')).ok);
  await press('1', 't');
  await command('run 50ms');
  await press('p');
  await command('run 100ms');
  await waitForAnnouncement('Solved.');
});

testAll('a reload keeps an uploaded script and its page', async () => {
  for (const head of ['', '# lesson: X\n']) {
    await visit('', {still: true});
    await run(text => {
      const files = [new File([text], 'own.raft')];
      document.dispatchEvent(Object.assign(new Event('drop'), {dataTransfer: {files}}));
    }, `${head}cluster 3\nsay "Page one."\nsay "Page two."\nsay "Page three."\n`);
    await waitForAnnouncement('Page one.');
    await press('PageDown');
    await waitForAnnouncement('Page two.');
    await reload();
    await waitForAnnouncement('Page two.');
    await press('PageDown');
    await waitForAnnouncement('Page three.');
  }
});

testAll('a write that fails is reported, and is repeated with the next one', async () => {
  await visit(kMoment);
  await run(() => {
    window.realPut = IDBObjectStore.prototype.put;
    IDBObjectStore.prototype.put = () => { throw new DOMException('', 'QuotaExceededError'); };
  });
  await command('bookmark "refused"');
  await waitForText('will not be saved');
  await waitInPage('a question before the tab closes', () => program._asks_before_quit());
  await run(() => { IDBObjectStore.prototype.put = realPut; pass(program, 'point'); call('open_entry', '#open=sandbox'); });
  await command('bookmark "another run"');
  await waitUntilStored('refused');
  await waitInPage('the question to end', () => !program._asks_before_quit());
});

testAll('a large stored file is read again', async () => {
  await visit(kMoment);
  assert.equal(await run(async () => {
    await store.write(['/test/large'], () => new Uint8Array(500_000).map(() => Math.random() * 256));
    // Whether the transaction completes before the read is a race.
    for (let i = 0; i < 20; ++i) await FileStore.read(() => {});
    return (await FileStore.read(() => {})).files.get('/test/large').length;
  }), 500_000);
});

testAll('a file is deleted only after the one that replaces it has been stored', async () => {
  await visit(kMoment);
  const paths = await run(async () => {
    const tab = await FileStore.read(() => {});
    const storedPaths = async () =>
        [...(await FileStore.read(() => {})).files.keys()].filter(path => path.startsWith('/test/')).join();
    const replace = () => tab.write(['/test/old', '/test/new'], path => path === '/test/new' ? new Uint8Array(1) : null);
    await tab.write(['/test/old'], () => new Uint8Array(1));
    const {put} = IDBObjectStore.prototype;
    await new Promise(resolve => {
      // The request is never carried out or answered.
      IDBObjectStore.prototype.put = function(contents, path) {
        if (path !== '/test/new') return put.call(this, contents, path);
        this.transaction.addEventListener('complete', resolve);
        IDBObjectStore.prototype.put = put;
        return {};
      };
      replace();
    });
    const afterLostWrite = await storedPaths();
    await replace();
    return [afterLostWrite, await storedPaths()];
  });
  assert.deepEqual(paths, ['/test/old', '/test/new']);
});

testAll('a tool stays open after a reload, unless it was closed', async () => {
  await visit('#lecture-2&page=3', {still: true});
  await palette('state editor');
  await waitForText('Type each log');
  await waitForIdle();
  await reload();
  await waitForText('Type each log');
  assert.ok(await run(() => hasLayout('presented')), 'the tool has left Present mode');
  await run(() => history.back());
  await waitInPage('the slide', () => hasLayout('presented') && !document.body.innerText.includes('Type each log'));
  await waitForIdle();
  await reload();
  assert.deepEqual(await run(() => [hasLayout('presented'), location.hash]), [true, '#lecture-2&page=3']);
});

testAll('a tool returns to the page below it after a reload', async () => {
  for (const [link, text] of [['', 'See how Raft works'], ['#open=exam', 'Question 1 of']]) {
    await visit(link, {still: true});
    await palette('scenarios');
    await waitInPage('the list', () => document.querySelector('.form.scenarios') !== null);
    await waitForIdle();
    await reload();
    await waitInPage('the list again', () => document.querySelector('.form.scenarios') !== null);
    await press('Escape');
    await waitForText(text);
  }
});

testAll('a tool is open again after Back from the lecture that it has opened', async () => {
  await visit('', {still: true});
  await palette('scenarios');
  await waitInPage('the list', () => document.querySelector('.form.scenarios') !== null);
  for (const row of ['Lectures', 'Raft, part 1']) await click('mouse', row);
  await waitInPage('the lecture', () => location.hash.startsWith('#lecture-1'));
  await run(() => history.back());
  await waitInPage('the list again', () => document.querySelector('.form.scenarios') !== null);
  await run(() => history.back());
  await waitInPage('the start page', () => hasLayout('start'));
});

testAll('a lesson resumes after a reload, at its page', async () => {
  for (const again of [reload, async () => browser.go(await run(() => `${location.origin}/?again#src=own.raft`))]) {
    await visit('#src=own.raft', {still: true, files: {'own.raft': kOwnLesson}});
    await at('Has an election begun?', '2');
    await at('Nobody has timed out.');
    await again();
    await at('Nobody has timed out.', 'PageDown');
    await at('You have reached the end.');
  }
});

testAll("a lesson resumes at its page after its author's edit, or at its last page", async () => {
  const textOf = (word, ...pages) => `# lesson: X\ncluster 3\n${pages.map(n => `say "${word} ${n}."\n`).join('')}`;
  const files = {'own.raft': textOf('Page', 1, 2, 3, 4)};
  const {url} = await visit('#src=own.raft', {still: true, files});
  await at('Page 1.', 'PageDown');
  await at('Page 2.', 'PageDown');
  await at('Page 3.');
  files['own.raft'] = textOf('Reworded', 1, 2, 3, 4);
  await browser.go(`${url}?again#src=own.raft`);
  await at('Reworded 3.', 'PageDown');
  await waitInPage('the address', () => location.hash.endsWith('&page=4'));
  files['own.raft'] = textOf('Shorter', 1, 2);
  await reload();
  await at('Shorter 2.');
});

// Returns the address of a site whose storage has the files and the items, by their paths and keys.
async function siteWithStorage(files, items) {
  const {url} = await site({still: true, files: {'other.html': '<title>Other</title>'}});
  await browser.go(`${url}other.html`);
  await run((texts, values) => new Promise(resolve => {
    for (const [key, value] of Object.entries(values)) localStorage.setItem(key, value);
    const request = indexedDB.open('raftarium');
    request.onupgradeneeded = () => {
      const store = request.result.createObjectStore('files');
      for (const [path, text] of Object.entries(texts)) store.put(new TextEncoder().encode(text), path);
    };
    request.onsuccess = () => resolve(request.result.close());
  }), files, items);
  return url;
}

for (const [release, key] of [['8290b5bb', 'raftarium progress'], ['1.0.0', 'raftarium course progress']]) {
  testAll(`the storage of release ${release} keeps its lessons, place, exam and runs`, async () => {
    const text = path => readFileSync(`tests/released/${release}/${path}`, 'utf8');
    const runs = readdirSync(`tests/released/${release}/browser/runs`);
    const files = Object.fromEntries(
        runs.map(file => [`/home/user/.local/state/raftarium/runs/${file}`, text(`browser/runs/${file}`)]));
    // Without its progress, so that this has to come from localStorage.
    files['/home/user/.config/raftarium/settings.json'] =
        JSON.stringify({...JSON.parse(text('browser/settings.json')), progress: undefined});
    const url = await siteWithStorage(files, {[key]: text('progress/local-storage.json')});
    for (const again of ['?first', '?second']) {
      await browser.go(url + again);
      await waitForText('Up next: 3. Terms');
      assert.match(await pageText(), /Why consensus is needed\s+done/);
      if (again === '?first') assert.match(await ask('branches'), /branch-2/);
      await click('mouse', 'Continue the course');
      await waitInPage('the page', () => location.hash === '#lesson-03-terms&page=7');
      await browser.go(`${url + again}-exam#open=exam`);
      await waitForText('Question 4 of');
    }
    assert.equal((await run(sharedProgress)).review.questions.length, 5);
  });
}

testAll('progress of a newer format is not overwritten, and the student is told', async () => {
  const newer = '{"format": 3, "progress": {"unknown": "kept"}}';
  const url = await siteWithStorage({'/home/user/.config/raftarium/settings.json': newer},
                                    {'raftarium course progress': newer});
  await browser.go(url + kLesson);
  await waitForStart();
  await waitForText('A newer version of Raftarium');
  await press('PageDown', 'PageDown');
  await waitInPage('a change of the progress', () => !location.hash.endsWith('consensus') && hasLayout('lesson'));
  await waitForText('Not saved');
  await reload();
  assert.equal(await run(() => localStorage.getItem(kProgressKey)), newer);
  assert.equal(await stored(), newer);
});

testAll('a finished lesson asks once for persistent storage, and a file carries it to another browser', async () => {
  const files = {'own.raft': kOwnLesson};
  await visit('#src=own.raft', {still: true, files, also: () => {
    const persist = async () => { sessionStorage.requests = Number(sessionStorage.requests ?? 0) + 1; };
    Object.defineProperty(navigator, 'storage', {value: {persist}});
  }});
  await at('Has an election begun?', '2');
  await at('Nobody has timed out.');
  assert.equal(await run(() => sessionStorage.getItem('requests')), null);
  await press('PageDown');
  await at('You have reached the end.');
  await waitInPage('the request', () => sessionStorage.requests);
  await browser.go(await run(link => `${location.origin}/?again${link}&page=end`, kLesson));
  await waitForStart();
  await press('PageUp');
  await until('the lesson to be finished', async () => {
    await press('PageDown');
    return (await run(sharedProgress)).completed.includes(kLesson.slice(1));
  });
  assert.equal(await run(() => sessionStorage.requests), '1');

  await run(() => { window.download = async (file, blob) => { window.saved = [file, await blob.text()]; }; });
  await palette('save course progress');
  const saved = await waitInPage('the download', () => window.saved);
  await visit('', {still: true});
  await waitForText('Start the course');
  await run((file, text) => openFiles([new File([text], file)]), ...saved);
  await waitForText(`The progress in ${saved[0]} was added`);
  await reload();
  await waitForText('Continue the course');
  assert.match(await pageText(), /Why consensus is needed\s+done/);
});

testAll('Back closes a dialog, then goes back page by page to the start page, then leaves', async () => {
  const signal = loadSignal();
  const {url} = await site({files: signal.files, also: speedUpClock});
  await signal.after(() => browser.go(url + 'other.html'));
  await browser.go(url);
  await waitForStart();
  await click('mouse', 'Menu');
  await waitInPage('the menu', () => dialog.open && hasLayout('start'));
  await run(() => history.back());
  await waitInPage('the menu to close', () => !dialog.open && entry.index === 0);
  await click('mouse', kStartCourse);
  await waitForAnnouncement('Three servers keep copies');
  await press('PageDown');
  await waitInPage('the second page', hash => location.hash === hash, `${kLesson}&page=2`);
  await press('Control+k');
  await waitInPage('the palette', () => dialog.querySelector('input:focus'));
  await run(() => history.back());
  await waitInPage('the lesson', () => !dialog.open && hasLayout('lesson') &&
                                       location.hash.endsWith('page=2'));
  await run(() => { heard.length = 0; history.back(); });
  await waitForAnnouncement('Three servers keep copies');
  await run(() => history.back());
  await waitForAnnouncement('See how Raft works');
  await signal.after(goBack);
});

testAll('Back closes a menu that is drawn on the canvas', async () => {
  await visit(kMoment);
  // WebKit's driver never releases the right button, which would spoil the clicks of later cases.
  await browser.click('mouse', [207, 249], name === 'webkit' ? 0 : 2);
  await waitInPage('an entry for the menu', () => program._needs_keys() && entry.index === 1);
  await run(() => history.back());
  await waitInPage('the menu to close', () => !program._needs_keys() && hasLayout('drawn'));
});

testAll('Back returns to the slide, and a changed rule and its run survive a reload', async () => {
  const waitForAddress = pattern => waitInPage(pattern, one => location.hash.match(one), pattern);
  const operate = label => waitInPage(`the button "${label}"`, text => {
    const button = [...document.querySelectorAll('button:not([aria-disabled])')]
        .find(one => one.textContent.startsWith(text));
    button?.click();
    return Boolean(button);
  }, label);
  await visit('#lecture-1&page=5', {still: true});
  await palette('log repair');
  await waitForText('Back to the slide');
  await press('PageDown');
  await run(() => history.back());
  await waitForAddress('^#lecture-1&page=5$');
  await waitInPage('the lecture alone', () => !hasLayout('lesson'));

  await run(() => { location.hash = '#open=rules&change=always-truncate'; });
  await waitForText('Play this run');
  await waitInPage('room for the steps', () => document.querySelector('.verdict .footer').offsetHeight < 170);
  await operate('Play this run');
  await waitForAddress('^#story=.*&change=always-truncate&page=1$');
  await reload();
  await waitForText('Counterexample');
  await run(() => history.back());
  await waitForText('Play this run');
  await waitForAddress('^#open=rules&change=always-truncate$');
  await operate('Back to the slide');
  await waitForAddress('^#lecture-1&page=5$');
});

if (name === 'chromium') {
  testAll('at random, Back returns from every screen to where it came from, also after Forward', async () => {
    let seed = Number(process.env.RAFTARIUM_WEB_SEED ?? 1);
    const below = count => (seed = seed * 48271 % 2147483647) % count;
    const here = () => run(() => `${document.title} ${read('address')} ${dialog.open}`);
    const go = async (delta, place, steps) => {
      await run(one => history.go(one), delta);
      await until(`"${place}" after ${steps.join(', ')}`, async () => await here() === place);
      await waitForIdle();
    };
    const kTools = ['change a rule', 'state editor', 'experiments', 'model checker'];
    const kSandbox = '#open=sandbox';
    for (const link of ['', kSandbox, '#lecture-1&page=5', `${kElectionLesson}&page=2`]) {
      await visit(link, {still: true});
      for (let round = 0; round < (runsExtended ? 6 : 2); ++round) {
        const first = ['scenarios', 'mock exam', 'log repair'][below(3)];
        // Neither a lesson nor a slide offers the model checker.
        const tools = kTools.slice(0, link === kSandbox && first !== 'log repair' ? 4 : 3);
        const steps = [first, ...tools.splice(below(tools.length), 1), tools[below(tools.length)], 'settings']
            .filter(() => below(3) > 0);
        const origins = [];
        for (const words of steps) {
          origins.push(await here());
          await run(() => document.activeElement.blur());  // A text field keeps its keys.
          await palette(words);
          await until(`"${words}" to open`, async () => await here() !== origins.at(-1));
          await waitForIdle();
        }
        while (origins.length > 0) {
          const [left, index] = [await here(), await run(() => entry.index)];
          const origin = origins.pop();
          await go(-1, origin, [link, ...steps, 'back']);
          // What has no address has no entry to go forward to.
          if (origins.length > 0 || left.split(' ').at(-2) === origin.split(' ').at(-2)) continue;
          assert.equal(await run(() => entry.index), index - 1);
          await go(1, left, [link, ...steps, 'back', 'forward']);
          await go(-1, origin, [link, ...steps, 'back', 'forward', 'back']);
        }
      }
    }
  });

  // Returns the id of each answered exercise, and whether the answer was right.
  const savedResults = async () => (await run(sharedProgress)).results.map(({id, correct}) => [id, correct]);

  // Runs in the page. Takes one step in a lesson or a review, with `fraction` from 0 to 1. If that was an
  // answer, returns its question and whether it was right.
  const studyOneStep = fraction => {
    const find = pattern => [...content.querySelectorAll('button')].find(one => pattern.test(one.textContent));
    const press = button => {
      button.click();
      for (let i = 0; i < 3 || hasLayout('busy'); ++i) advance();
    };
    const question = /^#(.*)&page=/.exec(location.hash)?.[1];
    const choices = [...content.querySelectorAll('.choices button')];
    if (!hasLayout('lesson')) return void press(find(/^Review/) ?? find(/^(Start|Continue) the course/));
    if (find(/^Next lesson/)) return void press(find(/^Back/));
    if (find(/^(Skip|Show solution)/) || choices.length === 0)
      return void press(find(/^(Skip|Show solution)/) ?? content.querySelector('.primary'));
    press(choices[Math.floor(fraction * choices.length)]);
    return {question: decodeURIComponent(question), isRight: /Correct\./.test(content.textContent)};
  };

  // Studies at random, with reloads, Back, Forward and new tabs, in a lesson or else in reviews.
  const studyAtRandom = async isLesson => {
    let seed = Number(process.env.RAFTARIUM_WEB_SEED ?? 1);
    const random = () => (seed = seed * 48271 % 2147483647) / 2147483647;
    const {url} = await site({still: true, size: [240, 240], also: () => {
      let now = 0;
      performance.now = () => now += 0.01;
      window.advance = () => { now += 500; draw(); };
      longer[400] = 50;
    }});
    const open = async address => { await browser.go(url + address); await waitForStart(); };
    const waitForAddress = () => waitInPage('the page that the address names', () => {
      advance();
      const [page, count] = header.querySelector('.progress')?.textContent.split('/') ?? [];
      const named = /&page=(\w+)$/.exec(location.hash)?.[1];
      // A review counts questions, and a scene keeps the address of its question.
      if (!page || !location.hash.startsWith('#lesson'))
        return !hasLayout('busy') && hasLayout('lesson') === Boolean(named);
      return !hasLayout('busy') && (named === page || (named === 'end' && page === count));
    });
    const tabs = [await browser.send('/window')];
    const firstAttempts = new Map();
    const steps = [];
    await open(isLesson ? `${kElectionLesson}&page=1` : '');
    if (!isLesson) {
      // All questions on these lessons are answered with buttons.
      await run(ids => {
        localStorage.setItem(kProgressKey, JSON.stringify({format: 2, progress: {clock: 1, completed: ids}}));
        shareProgress();
      }, ['lesson-07-log-repair', 'lesson-18-leases', 'lesson-21-single-server-changes']);
      await waitForText('Review: 5 questions');
    }
    for (let i = 0; i < (runsExtended ? 200 : 70); ++i) {
      const draw = random();
      const [before, index, isLast] = await run(() => [location.hash, entry.index, !navigation.canGoForward]);
      if (draw < 0.6) {
        const attempt = await run(studyOneStep, random());
        if (attempt && !firstAttempts.has(attempt.question))
          firstAttempts.set(attempt.question, attempt.isRight);
        steps.push(attempt ? `answer ${attempt.question}` : 'continue');
      } else if (draw < 0.68) {
        steps.push('reload');
        await reload();
        assert.equal(await run(() => location.hash), before);
      } else if (draw < 0.88) {
        const delta = draw < 0.78 ? -1 : 1;
        if (delta < 0 ? index === 0 : isLast) continue;
        steps.push(delta < 0 ? 'back' : 'forward');
        await run(one => history.go(one), delta);
        await waitInPage('the entry', one => entry.index === one && !isOpening, index + delta);
      } else if (tabs.length < 3 && firstAttempts.size > 0) {
        steps.push('new tab');
        tabs.push((await browser.send('/window/new', {type: 'tab'})).handle);
        await switchTo(tabs.at(-1));
        await open(tabs.length === 2 ? '' : before);
        if (tabs.length === 2) await waitForText('Continue the course');
      } else {
        steps.push('other tab');
        await switchTo(tabs[Math.floor(random() * tabs.length)]);
      }
      await waitForAddress().catch(async error => {
        const shown = await run(() => `${location.hash}: ${header.textContent} ${content.textContent}`);
        assert.fail(`${error.message}, after ${steps.join(', ')}; at ${shown}`);
      });
    }
    assert.ok(firstAttempts.size >= (isLesson ? 1 : 3) && tabs.length === 3, steps.join(', '));
    for (const tab of tabs.reverse()) {
      await switchTo(tab);
      if (!isLesson) assert.deepEqual(new Map(await savedResults()), firstAttempts);
      if (tab !== tabs.at(-1)) await closeWindow();
    }
  };
  testAll('a lesson shows the page of its address, after any navigation', () => studyAtRandom(true));
  testAll('no navigation in any tab loses an answer of a review', () => studyAtRandom(false));

  testAll('an exam continues after a reload, and counts toward its topics', async () => {
    await visit('#open=exam', {size: null, still: true});
    const sheet = () => run(() => [...content.querySelectorAll('h2, label:has(:checked)')].map(one => one.textContent));
    const operate = key => run(one => { operate(`exam ${one}`); draw(); draw(); }, key);
    for (const key of ['choice 0', '###next', 'choice 1']) await operate(key);
    const before = await sheet();
    assert.equal(before.length, 2);
    await reload();
    await waitForText('Question 2 of');
    assert.deepEqual(await sheet(), before);
    const count = Number((await pageText()).match(/Question 2 of (\d+)/)[1]);
    for (let i = 1; i < count; ++i) await operate('###next');
    await operate('###submit');
    await waitForText('Your score');
    assert.equal((await savedResults()).length, 2);
  });

  testAll('the rules are printed on one page', async () => {
    for (const language of ['en', 'zh']) {
      await visit(`#open=rules&lang=${language}`, {size: null});
      const pdf = Buffer.from((await browser.devtools('Page.printToPDF')).data, 'base64');
      writeFileSync(`build/rules-${language}.pdf`, pdf);
      assert.equal(pdf.toString('latin1').match(/\/Type\s*\/Page\b/g).length, 1);
      assert.match(execFileSync('pdftotext', ['-', '-'], {input: pdf}).toString(), /RequestVote/);
    }
  });
}

testAll('a site that opens the app in a window can neither read nor change the session', async () => {
  // The app tells this server about each message that has reached it, and what S1 is then doing.
  const reports = [];
  const app = await site({
    files: {up(response) { reports.push('up'); response.end(); },
            down(response) { reports.push('down'); response.end(); }},
    also: () => addEventListener('message', () => {
      if (typeof isRunning === 'undefined' || !isRunning) return;
      setTimeout(() => fetch(answer('state S1').servers[0].up ? 'up' : 'down', {method: 'POST'}));
    })});
  const other = await serve(folder, {files: {'other.html': `<body style="margin: 0">
      <button style="width: 200px; height: 200px"></button><script>
      var popup, replies = [];
      onmessage = ({data}) => replies.push(data);
      onclick = () => popup = open('${app.url}${kMoment}', '', 'width=400,height=600');
      </script>`}});
  await browser.go(other.url + 'other.html');
  await browser.click('mouse', [100, 100]);
  try {
    await until('three messages to reach the running app', async () => {
      await run(() => popup.postMessage({raftarium: 'crash S1'}, '*'));
      return reports.length >= 3;
    });
    assert.ok(!reports.includes('down'), 'the command was executed');
    assert.deepEqual(await run(() => replies), []);
  } finally {
    await run(() => popup?.close());
  }
});

testExtended('the app opens offline, with and without index.html in the URL', async () => {
  const there = await visit('', {offline: true});
  await waitInPage('the files to be stored',
             async () => (await navigator.serviceWorker.ready).active.state === 'activated');
  there.close();
  for (const address of ['index.html', '']) {
    await browser.go(`${there.url}${address}${kLesson}&lang=zh&page=1`);
    await waitForAnnouncement('x = 5');
  }
});

testExtended('the service worker leaves the documentation below the app alone', async () => {
  const {url} = await site({offline: true, files: {'page.html': 'Documentation'}});
  await browser.go(`${url}raftarium/`);
  await waitInPage('the service worker',
             async () => (await navigator.serviceWorker.ready).active.state === 'activated');
  await browser.go(`${url}raftarium/docs/page.html`);
  const sizes = await run(async () => {
    await (await fetch('../embed.js')).text();
    const size = entries => entries.at(-1).transferSize;
    return [Boolean(navigator.serviceWorker.controller),
            size(performance.getEntriesByType('navigation')) > 0,
            size(performance.getEntriesByName(new URL('../embed.js', location).href)) > 0];
  });
  assert.deepEqual(sizes, [true, true, false]);
});

// ---- <raftarium-view> ----

// A deck with the markup of reveal.js, and one view on each slide. The time that a view has to start
// expires only when a test calls `expiries`.
const deckOf = links => `<script>
    const expiries = [], later = setTimeout;
    setTimeout = (what, after) => after === 20000 ? expiries.push(what) : later(what, after);
    </script><script src=embed.js></script><div class="reveal ready"><div class=slides>
    ${links.map(link => `<section hidden><raftarium-view link="${link}"
        style="width: 480px"></raftarium-view></section>`).join('')}</div></div><script>
    const slides = [...document.querySelectorAll('section')];
    const views = [...document.querySelectorAll('raftarium-view')];
    const inside = selector => views.map(view => view.shadowRoot.querySelector(selector));
    var slide = 0, heard = [];
    const show = () => slides.forEach((one, i) => one.hidden = i !== slide);
    show();
    document.onkeydown = ({keyCode}) => show(slide += {33: -1, 32: 1, 34: 1}[keyCode] ?? 0);
    for (const view of views) view.addEventListener('activity', ({detail}) => heard.push(detail.announcement));
    </script>`;
const waitForRunning = (...wanted) => waitInPage(`views ${wanted} to run`,
    text => `${inside('iframe').map(frame => +Boolean(frame?.matches('.shown')))}` === text &&
        inside('iframe').filter(Boolean).length === 1, `${wanted}`);
const waitForSlide = number => waitInPage(`slide ${number}`, one => slide === one, number);

require('./reload.js')({browser: () => browser, deckOf, name, reload, run, site, testAll, waitForAnnouncement,
                       waitForStart, waitForText, waitInPage});

require('./devices.js')({browser: () => browser, name, press, run, testAll, visit, waitForFrames, waitForText,
                        waitInPage});

testExtended('in a deck, only the visible view runs, and the clicker passes through', async () => {
  const links = [`${kLesson}&page=12&bare`, '#leader-crash&page=3&until=4&bare', '#figure-8'];
  const {url} = await site({also: speedUpClock, files: {'deck.html': deckOf(links)}});
  await browser.go(url + 'deck.html');
  await waitForRunning(1, 0, 0);
  await waitInPage('three different images',
                   () => new Set(inside('img').map(image => image.naturalWidth && image.src)
                                     .filter(Boolean)).size === 3);
  await run(() => expiries.forEach(expire => expire()));
  // With the focus in the view, to the lesson's summary and on, but not into lesson 1.
  await browser.click('mouse', [20, 20]);
  await until('the second slide', async () => {
    await browser.press('Space');
    await run(() => views[0].send('state'));
    return run(() => slide === 1);
  });
  await waitForRunning(0, 1, 0);
  assert.match(await run(() => heard.join()), /How do the servers choose a leader/);
  // Without the focus.
  await browser.press('PageDown');
  await waitForAnnouncement('S1 has crashed');
  assert.equal(await run(() => slide), 1);
  const before = await run(() => views[1].send('state'));
  await browser.press('PageDown');
  await waitForRunning(0, 0, 1);
  await browser.press('PageUp');
  await waitForRunning(0, 1, 0);
  assert.deepEqual((await run(() => views[1].send('state'))).servers, before.servers);
  await run(() => { heard.length = 0; });
  await browser.press('PageUp');
  await waitForAnnouncement('A leader sends periodic heartbeats');
  await browser.press('PageUp');
  await waitForSlide(0);
  await waitForAnnouncement('How do the servers choose a leader');
});

testExtended('a released view keeps the commands that it was sent', async () => {
  const {url} = await site({files: {'deck.html': deckOf([kMoment])}});
  await browser.go(url + 'deck.html');
  await run(() => views[0].send('crash S2'));
  await run(() => { slides[0].hidden = true; });
  await waitInPage('the release', () => !inside('iframe')[0]);
  assert.equal((await run(() => views[0].send('state S2'))).servers[0].up, false);
});

testExtended('a released view keeps its place in a lesson, after an answered question', async () => {
  const {url} = await site({also: speedUpClock, files: {'deck.html': deckOf(['#src=own.raft']), 'own.raft': kOwnLesson}});
  await browser.go(url + 'deck.html');
  await waitForRunning(1);
  const waitInView = text => waitInPage(`"${text}"`, one =>
      inside('iframe')[0].contentDocument.body.textContent.includes(one), text);
  await waitInView('Has an election begun?');
  await run(() => inside('iframe')[0].contentDocument.querySelectorAll('.choices button')[1].click());
  await waitInView('Nobody has timed out.');
  await run(() => { slides[0].hidden = true; });
  await waitInPage('the release', () => !inside('iframe')[0]);
  await run(() => { slides[0].hidden = false; });
  await waitForRunning(1);
  await waitInView('Nobody has timed out.');
  await browser.press('PageDown');
  await waitInView('You have reached the end.');
});

testExtended('in the print layout, every view has an image when the page has loaded', async () => {
  const deck = deckOf(['#leader-crash&page=4', '#src=own.raft&bare']) +
      '<script>onload = () => window.images = inside("img").map(image => image.src)</script>';
  const {url} = await site({files: {'deck.html': deck, 'own.raft': 'cluster 3\nsay "Three"\n'}});
  await browser.go(url + 'deck.html?print-pdf');
  const images = await waitInPage('the load event', () => window.images);
  assert.equal(new Set(images.filter(image => image.startsWith('data:image/png'))).size, 2);
  assert.deepEqual(await run(() => inside('iframe')), [null, null]);
});

testExtended('a view that cannot start does not trap the clicker', async () => {
  const {url} = await site({files: {'deck.html': deckOf([kLesson, kLesson]), 'program.bin': null}});
  await browser.go(url + 'deck.html');
  await browser.press('PageDown');
  await waitForSlide(1);
});

// ---- Licenses, links and files ----

const scratch = mkdtempSync(`${tmpdir()}/scratch-`);  // tests/web/run_in_browser removes it.
const kOwnLesson = `# title: Counting
# lesson: Y
cluster 3
ask "Has an election begun?"
choice "Yes" wrong
choice "No" right
say "Nobody has timed out."
`;

// Waits until the running program shows `text`, and then presses the keys.
async function at(text, ...keys) {
  await waitInPage(`"${text}"`, one => isRunning && !hasLayout('busy') && content.textContent.includes(one),
                   text);
  await waitForFrames();
  await press(...keys);
}

testAll('the web app has the full licenses', async () => {
  const licenses = readFileSync(`${folder}/LICENSES.txt`, 'utf8');
  const sections = licenses.split(/^======== /m);
  for (const component of ['Raftarium', 'Dear ImGui', 'zlib', 'QR Code generator',
                           'nlohmann-json', 'utfcpp', 'Inter', 'JetBrains Mono', 'Emscripten', 'musl',
                           'libc++', 'libc++abi', 'compiler-rt', 'xz-decompress']) {
    assert.match(sections.find(one => one.startsWith(`${component}\n`)) ?? '', /warrant/i, component);
  }
  assert.match(licenses, /The JetBrains Mono Project Authors/);
});

testAll('the QR code in present mode decodes to the link, up to the longest', async () => {
  const decode = require(`${process.cwd()}/build/third_party/web_tests/node_modules/jsqr`);
  const [wide, tall] = [760, 640];
  const kQrCodeButton = [660, 20];
  // It reads a screenshot, because a lesson's code is not on the canvas.
  const scan = async () => {
    const [width, reds] = await run(async png => {
      const image = Object.assign(new Image(), {src: `data:image/png;base64,${png}`});
      await image.decode();
      const copy = new OffscreenCanvas(image.width, image.height).getContext('2d');
      copy.drawImage(image, 0, 0);
      return [image.width, copy.getImageData(0, 0, image.width, image.height).data.filter((_, i) => i % 4 === 0).join()];
    }, await browser.send('/screenshot'));
    const data = Uint8ClampedArray.from(reds.split(',').flatMap(red => [red, red, red, 255]));
    const code = decode(data, width, data.length / 4 / width, {inversionAttempts: 'dontInvert'});
    return code?.data || undefined;  // jsQR can find an empty code in a picture that has none.
  };
  const {url} = await visit(`${kMoment}&theme=dark`, {size: [wide, tall]});
  await press('f');
  await click('mouse', kQrCodeButton);
  assert.match(await scan(), new RegExp(`^${url}#first-election&at=400ms&`));
  await press('Escape');
  assert.equal(await scan(), undefined);
  // The link to a script with a question contains the script. A QR code holds 2,953 characters.
  const showCodeFor = async randomByteCount => {
    const file = `${scratch}/long.raft`;
    writeFileSync(file, `${kOwnLesson}# ${randomBytes(randomByteCount).toString('base64')}\n`);
    const link = execFileSync(native, ['link', file]).toString().trim().replace(/^[^#]*/, '');
    const there = await visit(link, {size: [wide, tall]});
    await at('Has an election begun?');
    await palette('show a qr code');
    return there.url + link;
  };
  const longLink = await showCodeFor(1850);
  assert.ok(longLink.length > 2600);
  assert.equal((await scan()).split('&')[0], longLink);
  await showCodeFor(2400);
  assert.equal(await scan(), undefined);
});

// ---- Restricted environments ----

testExtended('the app runs from a file: URL', async () => {
  await browser.go(`${pathToFileURL(`${folder}/index.html`)}${kLesson}&lang=zh`);
  await waitForText('键值存储');
});

testExtended('a sandboxed frame runs the app or names the missing permission', async () => {
  const frame = allowed => `<iframe width=360 height=560 sandbox="${allowed}" src="./${kLesson}">` +
      '</iframe><script>heard = [];' +
      'onmessage = ({data}) => heard.push(data.raftarium.announcement ?? "")</script>';
  const {url} = await site({files: {'a.html': frame('allow-scripts'), 'b.html': frame('')}});
  await browser.go(url + 'a.html');
  await waitForAnnouncement('Three servers keep copies');
  await browser.go(url + 'b.html');
  await browser.send('/frame', {id: 0});
  await waitForText('add allow-scripts').finally(() => browser.send('/frame', {id: null}));
});

testExtended('under a strict CSP, the error suggests a policy that works', async () => {
  const under = async policy =>
      browser.go((await serve(folder, {headers: {'Content-Security-Policy': policy}})).url);
  await under("default-src 'none'");
  await waitForText('Content-Security-Policy blocks it');
  await under("default-src 'self'");
  await waitForText('for this folder: ');
  await under(/for this folder: (.*)/.exec(await pageText())[1]);
  await until('the program', () => browser.script('return !document.querySelector("canvas.blank")'));
});

testExtended('a missing file is named', async () => {
  for (const [file, language, sentence] of [
    ['load.js', 'en', 'load.js is missing'], ['program.bin', 'en', 'program.bin did not load'],
    ['xz.js', 'en', 'xz.js did not load'],
    ['program.bin', 'zh', 'program.bin 未能'], ['chinese.bin', 'zh', '（chinese.bin）加载失败']]) {
    await browser.go((await site({language, files: {[file]: null}})).url);
    await waitForText(sentence);
  }
});

testAll('the app runs without WebGL', async () => {
  await visit(kLesson, {also: () => {
    const {getContext} = HTMLCanvasElement.prototype;
    HTMLCanvasElement.prototype.getContext = function(kind, options) {
      return kind === '2d' ? getContext.call(this, kind, options) : null;
    };
  }});
  await waitForAnnouncement('Three servers keep copies');
  assert.ok(new Set(await pixels(0, 0, 360, 560)).size > 100, 'the canvas is blank');
});

// ---- Loading ----

testExtended('the splash screen covers the canvas during the download', async () => {
  const there = await site({files: {'program.bin'() {}}});
  await browser.go(there.url + kMoment);
  const seen = await run(() => {
    const top = document.elementFromPoint(100, 100);
    return [top.innerText, getComputedStyle(top).backgroundColor];
  });
  there.close();
  assert.deepEqual(seen, ['Raftarium', 'rgb(243, 244, 248)']);
});

testExtended("the start page's text is requested once, before load.js has arrived", async () => {
  for (const language of ['en', 'zh']) {
    const text = `first/start.${language}.json`;
    let requestCount = 0;
    const there = await site({language, files: {
      'program.bin'() {},
      [text](response) {
        requestCount += 1;
        response.end(readFileSync(`${folder}/${text}`));
      },
      async 'load.js'(response) {
        await until('the request for the text', async () => requestCount > 0);
        response.writeHead(200, {'Content-Type': 'text/javascript'});
        response.end(readFileSync(`${folder}/load.js`));
      },
    }});
    await browser.go(there.url);
    await waitForText(language === 'en' ? kStartCourse : '开始课程');
    there.close();
    assert.equal(requestCount, 1);
  }
});

testAll('the text and the still picture do not wait for the decompressor', async () => {
  const there = await site({files: {'xz.js'() {}, 'frame.html': '<body>'}});
  await browser.go(`${there.url}frame.html`);
  // In an iframe, because the driver would wait for the page's scripts.
  await run(() => { document.body.innerHTML = '<iframe src="./" width=360 height=560></iframe>'; });
  await waitInPage('the picture', () => frames[0].document.querySelector('#still img').src);
  assert.match(await run(() => frames[0].document.body.innerText), /Start the course/);
  assert.equal(await run(() => 'xz-decompress' in frames[0]), false);
  await run(() => document.body.replaceChildren());
  there.close();
});

// Runs in the page. Returns the red channel of the still picture.
function stillPixels(width, height) {
  const copy = Object.assign(document.createElement('canvas'), {width, height}).getContext('2d');
  copy.fillStyle = getComputedStyle(root).getPropertyValue('--stage');
  copy.fillRect(0, 0, width, height);
  copy.drawImage(still.querySelector('img'), 0, 0, width, height);
  return [...copy.getImageData(0, 0, width, height).data.filter((_, i) => i % 4 === 0)];
}

// Returns the mean of each whole tile of 16 by 16 pixels in an image.
function tileMeans(values, width) {
  const kSide = 16;
  const means = [];
  for (let top = 0; top + kSide <= values.length / width; top += kSide) {
    for (let left = 0; left + kSide <= width; left += kSide) {
      let sum = 0;
      for (let y = top; y < top + kSide; ++y) {
        for (let x = left; x < left + kSide; ++x) sum += values[y * width + x];
      }
      means.push(sum / kSide ** 2);
    }
  }
  return means;
}

for (const [title, link, options] of [['the start page', '', {}],
                                      ['the start page with reduced motion', '', {still: true}],
                                      ['a lesson for a projector', `${kLesson}&theme=projector`, {}],
                                      ['a dark Chinese lesson', `${kLesson}&lang=zh&theme=dark`, {}]]) {
  testAll(`while ${title} loads, it shows the progress and a still picture of its first frame`, async () => {
    const stopClock = () => { performance.now = () => 0; };
    const {url, sendProgram} = await siteWithSlowProgram({...options, size: null, also: stopClock});
    await browser.go(url + link);
    const address = await waitInPage('the picture', () => still.querySelector('img').src);
    await until('the progress', async () => /(Loading|正在加载)… [1-9]\d%/.test(await pageText()));
    assert.doesNotMatch(await (await fetch(address)).text(), /is live/);
    const size = /(\d+)x(\d+)\.svg/.exec(address).slice(1).map(Number);
    const saved = await run(stillPixels, ...size);

    await run((width, height) => { canvas.style = `width: ${width}px; height: ${height}px`; }, ...size);
    sendProgram();
    await waitForStart();
    assert.ok(await run(() => !still.isConnected));
    const drawn = await pixels(0, 0, ...size);
    // The browser draws other glyphs than the program, so single pixels cannot be compared.
    const [savedTiles, drawnTiles] = [saved, drawn].map(reds => tileMeans(reds, size[0]));
    const differing = drawnTiles.filter((red, i) => Math.abs(red - savedTiles[i]) > 12).length;
    const used = drawnTiles.filter(red => Math.abs(red - drawn[0]) > 12).length;
    assert.ok(differing < used / 4, `${differing} tiles differ, and ${used} are not empty`);
  });
}

testAll('while another link loads, it shows only the progress', async () => {
  for (const link of ['#open=sandbox', `${kLesson}&page=3`, `${kLesson}&theme=unknown`]) {
    const {url, sendProgram} = await siteWithSlowProgram();
    await browser.go(url + link);
    await waitInPage('the progress', () => !progressBar.hidden && progressBar.position > 0.1);
    assert.equal((await pageText()).trim(), 'Raftarium', link);
    sendProgram();
    await waitForStart();
  }
});

test('the Chinese catalog has every message that the program contains', () => {
  const program = readFileSync('build/web/raftarium.wasm');
  const catalog = execFileSync('xz', ['--decompress', '--stdout', `${folder}/chinese.bin`], {maxBuffer: Infinity});
  // A short text may be in the program for another purpose.
  const messages = [...readFileSync('assets/translations/zh.po', 'utf8').matchAll(/^msgid (".{12,}")$/gm)]
      .map(([, text]) => `${JSON.parse(text)}\0`);
  assert.ok(messages.length > 1000);
  assert.deepEqual(messages.filter(text => !catalog.includes(text) && program.includes(text)), []);
});

testAll('a first visit downloads at most 2.5 MB', async () => {
  for (const [language, button, text] of [['en-US', kStartCourse, 'Three servers keep copies'],
                                          ['zh-CN', '开始课程', '键值存储']]) {
    const {sent} = await visit('', {language});
    await click('mouse', button);
    await waitForAnnouncement(text);
    const total = [...sent.values()].reduce((sum, length) => sum + length);
    assert.ok(total <= 2_500_000, `${total} bytes in ${language}`);
    assert.equal(sent.has('chinese.bin'), language === 'zh-CN');
  }
});

// ---- Rendering ----

// Returns the canvas as a PNG data URL, without drawing a frame. REQUIRES: it is drawn in software.
const canvasImage = () => run(() => canvas.toDataURL());

testAll('both renderers draw the same picture, also when zoomed on a dense screen', async () => {
  const pictures = [];
  for (const gpu of [false, true]) {
    await visit('', {gpu, still: true, also: () => { window.devicePixelRatio = 1.5; }});
    // WebKit hides the name of the renderer, so it may use an emulated GPU.
    if (name !== 'webkit') assert.equal(await run(() => page.hasGpu), gpu);
    await waitForIdle();
    const plain = await pixels(0, 0, 540, 840);
    await run(() => { program._pointer(350, 400, 0); program._zoom_by(1.3); wake(); });
    await waitForIdle();
    pictures.push([plain, await pixels(0, 0, 540, 840)]);
  }
  const differing = (one, other) => one.filter((red, i) => Math.abs(red - other[i]) > 16).length;
  const [software, webgl] = pictures;
  assert.ok(differing(...software) > 10_000, 'the zoom has no effect');
  for (const i of [0, 1]) {
    const count = differing(software[i], webgl[i]);
    assert.ok(count < 200, `${count} pixels differ in picture ${i}`);
  }
});

if (name !== 'webkit') {
  testAll('in software, partial updates add up to the frame, and a pause stops them', async () => {
    await visit(kMoment);
    const start = await canvasImage();
    await press('Space');
    await until('the picture to change', async () => await canvasImage() !== start);
    for (let i = 0; i < 10; ++i) await waitForFrames();
    await press('Space');
    await waitForIdle();
    const [calls, updated, redrawn] = await run(() => {
      let count = 0;
      const put = pixelCanvas.context.putImageData.bind(pixelCanvas.context);
      draw();
      pixelCanvas.context.putImageData = (...all) => { count += 1; put(...all); };
      program._draw_only();
      const seen = [count, canvas.toDataURL()];
      fit(program);
      program._draw_only();
      return [...seen, canvas.toDataURL()];
    });
    assert.equal(calls, 0);
    assert.ok(updated === redrawn);
  });
}

testAll('a paused run requests no frame after its timers have expired', async () => {
  await visit(kMoment);
  await waitForIdle();
  const due = await run(() => {
    program._save_now();
    const now = performance.now.bind(performance);
    performance.now = () => now() + 60_000;
    return program._draw_frame();
  });
  assert.equal(due, -1);
});

testAll('a WebGL frame does not query the context', async () => {
  await visit(kMoment, {gpu: true});
  const [before, later] = await run(() => [queries, (draw(), queries)]);
  assert.ok(before > 0);
  assert.equal(later, before);
});

testExtended('a lost WebGL context is reported, and a restored 2D context is redrawn', async () => {
  await visit(kMoment, {gpu: true});
  await run(() => webgl.getExtension('WEBGL_lose_context').loseContext());
  await waitForText('lost its graphics context');
  await visit(kMoment);
  await waitForIdle();
  const before = await canvasImage();
  await run(() => { pixelCanvas.context.reset(); canvas.dispatchEvent(new Event('contextrestored')); });
  assert.ok(await canvasImage() === before);
});

withEachRenderer(testExtended, 'a screenshot shows the canvas', async renderer => {
  await visit(kMoment, renderer);
  await run(() => { window.download = (_, blob) => { window.screenshot = blob; }; });
  await palette('take a screenshot');
  await waitInPage('the file', () => Boolean(window.screenshot));
  const red = await run(async () => {
    const copy = document.createElement('canvas').getContext('2d');
    copy.drawImage(await createImageBitmap(screenshot), 0, 0);
    return copy.getImageData(2, 2, 1, 1).data[0];
  });
  assert.ok(red > 100, 'the screenshot is black');
});

withEachRenderer(testExtended, 'a recording shows the canvas, without its indicator', async renderer => {
  await visit(kMoment, renderer);
  await run(() => { window.download = (_, blob) => { window.recording = blob; }; });
  await palette('record the window');
  await waitInPage('a second of video', () => {
    window.began ??= Date.now();
    wake();
    return Date.now() - began > 1000;
  });
  await run(() => document.querySelector('#recording').click());
  await waitInPage('the file', () => Boolean(window.recording));
  const [wide, red, cornerRed] = await run(async () => {
    const video = Object.assign(document.createElement('video'), {muted: true});
    video.src = URL.createObjectURL(recording);
    await video.play();
    await new Promise(resolve => { video.ontimeupdate = resolve; });
    const copy = document.createElement('canvas').getContext('2d');
    copy.drawImage(video, 0, 0);
    const redAt = x => copy.getImageData(x, 2, 1, 1).data[0];
    copy.drawImage(video, video.videoWidth - 12, video.videoHeight - 8, 4, 4, 10, 0, 4, 4);
    return [video.videoWidth, redAt(2), redAt(12)];
  });
  assert.equal(wide, 360);
  assert.ok(red > 100, 'the video is black');
  assert.ok(cornerRed > 100, 'the video has the indicator');
  assert.equal(await run(() => document.querySelector('#recording')), null);
});

withEachRenderer(testExtended, 'loading Chinese leaves glyphs intact, and drawing then stops', async renderer => {
  await visit('', {...renderer, still: true, also: () => {
    const {fetch} = window;
    const allowed = new Promise(resolve => { window.allow = resolve; });
    window.fetch = async file => (/chinese/.test(file) && await allowed, fetch(file));
  }});
  await waitForIdle();
  const before = await pixels(0, 0, 360, 560);
  await run(() => allow());
  await click('mouse', '中文');
  await waitForText('开始课程');
  await click('mouse', 'EN');
  await waitForIdle();
  assert.equal(
      (await pixels(0, 0, 360, 560)).filter((red, i) => Math.abs(red - before[i]) > 4).length, 0);
});

testExtended('the Events tab is translated although the catalog arrives after the switch', async () => {
  const sendLate = response =>
      setTimeout(() => response.end(readFileSync(`${folder}/chinese.bin`)), 500);
  await visit('#do=cluster+3;crash+S1;restart+S1;isolate+S2;heal', {
    size: [1000, 640], files: {'chinese.bin': sendLate}, also: () => { longer[5000] = 1e6; }});
  const switchLanguage = async () => {
    await palette('language');
    await run(async () => { await translations; });
    await waitForFrames();
    await waitForIdle();
    return pixels(620, 400, 200, 120);
  };
  const first = await switchLanguage();
  const differs = other => other.some((red, i) => Math.abs(red - first[i]) > 4);
  assert.ok(differs(await switchLanguage()), 'the events stayed in English');
  assert.ok(!differs(await switchLanguage()), 'some events stayed in English');
});

testAll('any Chinese character in a custom scenario is drawn, in bold', async () => {
  const texts = [...'领啊瞌喆?'];  // Only the first occurs in the built-in texts.
  const lesson =
      `cluster 3\n${texts.map(text => `say "${text}"\n`).join('')}`;
  await visit('#src=own.raft&lang=zh', {also: speedUpClock, files: {'own.raft': lesson}});
  const ink = {};
  for (const text of texts) {
    await waitForAnnouncement(text);
    ink[text] = (await pixels(8, 170, 80, 120)).reduce((sum, red) => sum + 255 - red, 0);
    await press('Space');
  }
  assert.equal(new Set(Object.values(ink)).size, texts.length, JSON.stringify(ink));
  for (const text of '瞌喆啊') assert.ok(ink[text] > 0.9 * ink['领'], JSON.stringify(ink));
});

testExtended('on a high-density screen, glyphs are rasterized at full size', async () => {
  await visit(`${kMoment}&lang=zh`, {also: () => {
    Object.assign(window, {devicePixelRatio: 2, sizes: []});
    CanvasRenderingContext2D.prototype.fillText = function() {
      sizes.push(+/([\d.]+)px/.exec(this.font)[1]);
    };
  }});
  const sizes = await run(() => sizes);
  assert.ok(sizes.length > 20 && Math.min(...sizes) >= 16, `${[...new Set(sizes)]}`);
});

withEachRenderer(testExtended, 'a resize redraws before the browser paints', async renderer => {
  await visit('', renderer);
  const corner = await run(() => new Promise(resolve => {
    canvas.style.width = '400px';
    // This observer runs after the page's own, just before the browser paints.
    new ResizeObserver(() => {
      const copy = document.createElement('canvas').getContext('2d');
      copy.drawImage(canvas, 0, 0);
      resolve([canvas.width, copy.getImageData(2, 2, 1, 1).data[0]]);
    }).observe(canvas);
  }));
  assert.deepEqual(corner, [400, 243]);
});

// ---- Input ----

testAll('a tap on a committed entry does not also open the glossary term that it reveals', async () => {
  await visit('#do=cluster+5;run+until+leader;put+x+1;run+200ms', {size: [390, 664]});
  const kEntry = [100, 524];  // Entry 1 of S2, and then the name of its field "term".
  await click('touch', kEntry);
  await waitForIdle();
  assert.ok(!await run(() => program._has_overlay()), 'the first tap has opened the definition');
  await click('touch', kEntry);
  await waitInPage('the definition', () => program._has_overlay());
});

testAll("a touch outside the start page's picture closes a server's menu", async () => {
  await visit('', {still: true});
  const [server, beside] = await run(() => {
    const {left, top, right} = canvas.getBoundingClientRect();
    return [[left + 105, top + 190], [right + 60, top + 30]].map(point => point.map(Math.round));
  });
  await click('touch', server);
  await waitInPage('the menu', () => program._has_overlay());
  await click('touch', beside);
  await waitInPage('the menu to close', () => !program._has_overlay() && hasLayout('start'));
});

testExtended('a dropped JSON trace with one file per server is opened', async () => {
  await visit();
  await run(() => {
    const line = n => `{"at": ${5 * n}, "server": ${n}, "term": 1, "role": "follower"}\n`;
    const files = [1, 2, 3].map(n => new File([line(n)], `s${n}.jsonl`));
    document.dispatchEvent(Object.assign(new Event('drop'), {dataTransfer: {files}}));
  });
  await waitForAnnouncement('A recorded run of your own Raft');
});

testExtended('a notch of the wheel is one step', async () => {
  await visit(kMoment);
  const steps = await run(() => {
    const all = [];
    program._wheel = (_, y) => all.push(y);
    // WebDriver cannot emulate a real wheel. Like Firefox's, this event reports lines if
    // `deltaMode` is read first.
    let lines;
    canvas.dispatchEvent(Object.defineProperties(new WheelEvent('wheel'), {
      deltaMode: {get: () => (lines ??= true) ? 1 : 0},
      deltaY: {get: () => (lines ??= false) ? 6 : 100}}));
    canvas.dispatchEvent(new WheelEvent('wheel', {deltaMode: 1, deltaY: 3}));
    return all;
  });
  assert.deepEqual(steps, [-1, -1]);
});

testExtended('F5 does not reload a lecture, whose slides follow the keys', async () => {
  const isTaken = async key => {
    await run(() => addEventListener('keydown', event => {
      window.wasTaken = event.defaultPrevented;
      if (event.key !== 'Escape') event.preventDefault();  // Keep the browser on this page.
    }, {once: true}));
    await press(key);
    return run(() => wasTaken);
  };
  await visit(kMoment);
  assert.equal(await isTaken('F5'), false);
  await visit('#lecture-1');
  assert.equal(await isTaken('F5'), true);
  const serverCount = async () => JSON.parse(await ask('state')).servers.length;
  await press('Escape', 'F5', '4', 'Enter');
  await until('slide 4', async () => await serverCount() === 5);
  await press('Home');
  await until('the title slide', async () => await serverCount() === 3);
});

testExtended('browser shortcuts are not intercepted, and have alternatives', async () => {
  await visit(kMoment);
  await command('crash S1');
  const before = await ask('state');
  await run(() => {
    window.taken = [];
    addEventListener('keydown', event => {
      if (event.defaultPrevented && !/Control|Alt/.test(event.key)) taken.push(event.key);
      if (event.key !== 'Escape') event.preventDefault();  // Keep the browser on this page.
    });
  });
  await press(
      'Control+r', 'Control+l', 'Control+f', 'Alt+ArrowLeft', 'Control+k', 'Control+r', 'Escape');
  assert.deepEqual(await run(() => taken), ['k']);
  assert.equal(await ask('state'), before);
  await press('Shift+R');
  await until('the scenario to restart',
              async () => JSON.parse(await ask('state S1')).servers[0].up);
});

for (const host of ['127.0.0.1', 'plain.test']) {
  testExtended(`a link that is copied at ${host} leads to the same cluster`, async () => {
    const url = (await site()).url.replace('127.0.0.1', host);
    await browser.go(url + kMoment);
    await waitForStart();
    assert.equal(await run(() => isSecureContext), host !== 'plain.test');
    await command('crash S3');
    const here = await ask('state');
    await run(() => addEventListener('paste', event => {
                window.link = event.clipboardData.getData('text');
              }));
    const link = await until('the link', async () => {
      await run(() => canvas.focus());
      await palette('copy link');
      await press('Control+k', 'Control+v', 'Escape');
      return run(base => window.link?.startsWith(base) && link, url);
    });
    await visit(new URL(link).hash);
    assert.equal(await ask('state'), here);
  });
}

testAll('the state editor takes a table from its button, or from a paste without keys', async () => {
  await visit('#open=sandbox', {still: true});
  await palette('state editor');
  await waitForText('Type each log');
  const pressPaste = () => run(
      () => [...document.querySelectorAll('button')].find(one => one.textContent === 'Paste a table').click());
  await run(() => {
    const value = {readText: async () => 'Figure 7\nP1 1 2\nP2 1'};
    Object.defineProperty(navigator, 'clipboard', {configurable: true, value});
  });
  await pressPaste();
  await waitForText('these servers: P1, P2. Skipped line 1');
  await run(() => { navigator.clipboard.readText = () => Promise.reject(new DOMException('denied')); });
  await pressPaste();
  await waitForText('cannot be read');
  await run(() => document.dispatchEvent(
      Object.assign(new Event('paste'), {clipboardData: {getData: () => 'A\t1\nB\t1'}})));
  await waitForText('these servers: A, B.');
});

testAll('a download has no folder, whatever name is typed', async () => {
  await visit(kMoment, {still: true});
  await run(() => { window.download = file => { window.saved = file; }; });
  await palette('export a figure');
  await waitInPage('the dialog', () => dialog.open);
  for (const [typed, wanted] of [['notes/week 3', 'notes-week 3.svg'], ['../x', 'x.svg']]) {
    await run(text => {
      const field = dialog.querySelector('input[data-key$=" File"]');
      field.value = text;
      field.dispatchEvent(new Event('input', {bubbles: true}));
    }, typed);
    await waitForIdle();
    await run(() => dialog.querySelector('button[data-key$=" Save"]').click());
    await waitInPage(wanted, file => window.saved === file, wanted);
  }
});

if (name === 'chromium') {
  testAll('Copy image puts a screenshot or a figure on the clipboard, or says that it failed', async () => {
    const waitForImage = width => waitInPage(`an image of width ${width}`, async wanted => {
      const [item] = await navigator.clipboard.read();
      return (await createImageBitmap(await item.getType('image/png'))).width === wanted;
    }, width);
    await visit(kMoment, {size: null, still: true});
    await browser.send('/permissions', {descriptor: {name: 'clipboard-read'}, state: 'granted'});
    await palette('copy image');
    await waitForImage(await run(() => canvas.width));
    await palette('export a figure');
    await waitInPage('the dialog', () => dialog.open);
    await click('mouse', 'Copy image');
    await waitForImage(2126);  // 180 mm at 300 dpi.
    await run(() => delete Navigator.prototype.clipboard);  // As over plain HTTP.
    await click('mouse', 'Copy image');
    await waitInPage('the failure', () => dialog.textContent.includes('did not copy the image'));
  });
}

testExtended('a link that cannot be copied is shown', async () => {
  const {url} = await visit(kMoment, {also: () => {
    delete Navigator.prototype.clipboard;
    document.execCommand = () => false;
  }});
  await palette('copy link');
  await waitForText(`${url}#first-election`);
});

testExtended('a field does not show an edit that was refused', async () => {
  await visit(kMoment);
  await palette('add a bookmark');
  await waitInPage('the field', () => dialog.querySelector('input:focus'));
  await press('a');
  await waitForIdle();
  await run(() => document.execCommand('insertText', false, 'b'.repeat(5000)));
  await waitInPage('the old text', () => document.activeElement.value === 'a');
});

testExtended('pinyin is seen while it is typed', async () => {
  await visit(kMoment);
  // The editor's fields are drawn, so the browser cannot show the composition in them.
  await palette('state editor');
  await click('mouse', [150, 201]);  // The log of S1.
  await waitInPage('a field', () => document.activeElement === textInput);
  // Only Chromium's driver can emulate an input method.
  const real = name === 'chromium';
  const pretend = (type, text) => run((kind, value) => {
    textInput.value = value;
    textInput.dispatchEvent(new InputEvent('input', {isComposing: true}));
    textInput.dispatchEvent(new CompositionEvent(kind));
  }, type, text);
  await (
      real ? browser.devtools(
                 'Input.imeSetComposition', {text: 'keshui', selectionStart: 6, selectionEnd: 6}) :
             pretend('compositionstart', 'keshui'));
  await waitInPage(
      'the pinyin',
      () => getComputedStyle(textInput).opacity === '1' && textInput.clientWidth > 30 &&
          textInput.offsetTop > 0 && textInput.value === 'keshui');
  await (
      real ? browser.devtools('Input.insertText', {text: '瞌睡'}) :
             pretend('compositionend', '瞌睡'));
  await run(() => document.dispatchEvent(
      Object.assign(new Event('paste'), {clipboardData: {getData: () => '时刻'}})));
  await run(
      () => ['keydown', 'keyup'].forEach(
          type => textInput.dispatchEvent(
              new KeyboardEvent(type, {key: 'v', bubbles: true, ctrlKey: type === 'keydown'}))));
  await waitInPage('the text', () => content.querySelector('input[value*=瞌睡时刻]'));
  assert.equal(await run(() => getComputedStyle(textInput).opacity), '0');
});

testExtended('the state matches drive; a right click or long press crashes S3', async () => {
  const input =
      readFileSync('assets/scenarios/first-election.raft', 'utf8') + 'goto 400ms\nstate\n';
  const state = execFileSync(native, ['drive'], {input, maxBuffer: 1 << 28})
                    .toString()
                    .trim()
                    .split('\n')
                    .pop();
  for (const [device, button] of [['mouse', 2], ['touch', 0]]) {
    await visit(kMoment);
    assert.equal(await ask('state'), state);
    await run(() => { longer[500] = 0; });
    await browser.click(device, [207, 249], button);
    await run(() => { longer[500] = 1e6; });
    await waitForFrames();
    await click(device, [240, 207]);  // Crash.
    await until('S3 to be down', async () => !JSON.parse(await ask('state S3')).servers[0].up);
  }
});
