// End-to-end tests of the web app, started by tests/web/run_in_browser. A failure saves a screenshot in
// build/.
'use strict';
const assert = require('assert/strict');
const {execFileSync} = require('child_process');
const {readFileSync, writeFileSync} = require('fs');
const {after, test} = require('node:test');
const {pathToFileURL} = require('url');
const {Browser, serve, until} = require('./browser.js');

const [native, name] = process.argv.slice(2);
const folder = process.env.RAFTARIUM_PAGE ?? 'build/page';
const kMoment = '#first-election&at=400ms';
const kLesson = '#lesson-01-who-is-in-charge';
let browser;

after(() => browser?.close());

// ---- Tools ----

// In the page, before all else: a phone's size, whatever the window's is, and notes for us.
function prelude({size = [360, 560], language = 'en-US', offline = false}) {
  document.write(`<style>#canvas { width: ${size[0]}px; height: ${size[1]}px }</style>`);
  Object.defineProperty(navigator, 'language', {value: language});
  if (!offline) delete Navigator.prototype.serviceWorker;
  Object.assign(window, {faults: [], heard: []});
  addEventListener('error', event => faults.push(event.message));
  addEventListener('DOMContentLoaded', () => new MutationObserver(changes => {
    const added = changes.flatMap(change => [...change.addedNodes]);
    heard.push(...added.flatMap(node => node.textContent.split('\n')));
  }).observe(document.getElementById('said'), {childList: true}));
  // On a busy machine a sound database takes longer than the page waits for it, and so does a tap.
  const {setTimeout} = window;
  window.longer = {2000: 1e6, 400: 5000, 500: 1e6};
  window.setTimeout = (what, after) =>
      longer[after] === 0 ? queueMicrotask(what) : setTimeout(what, longer[after] ?? after);
}

// Of `wishes`, `also` runs behind the prelude; the others are that one's, and those of `serve`.
const site = ({also = () => {}, files, headers, ...wishes} = {}) =>
    serve(folder, {files, headers, first: `(${prelude})(${JSON.stringify(wishes)}); (${also})();`});

const run = (...all) => browser.run(...all);
const sees = (what, ...all) => until(what, () => run(...all));
const hears = text => sees(`"${text}"`, one => heard.some(line => line.includes(one)), text);
// Not by `run`, which a sandbox or a strict policy forbids.
const pageText = () => browser.script('return document.body.innerText');
const reads = text => until(`"${text}"`, async () => (await pageText()).includes(text));
const ask = line => run(text => JSON.stringify(answer(text)), line);
const shown = () => sees('the program', () => wait.hidden && program.FS.cwd());
const rests = () => sees('the picture to rest', () => !due);

// Until what was pressed has had its effect.
const pictures = () => run(async () => {
  for (let i = 0; i < 4; ++i) await new Promise(requestAnimationFrame);
});

async function visit(link = '', wishes = {}) {
  const there = await site(wishes);
  await browser.go(there.url + link);
  await shown();
  await pictures();
  return there;
}

async function reload() {
  await browser.go();
  await shown();
}

async function press(...chords) {
  for (const chord of chords) {
    await browser.press(chord);
    await pictures();
  }
}

async function click(kind, at) {
  if (kind === 'touch' && name === 'webkit') {
    // Its driver makes a mouse of a finger; so the page is told what a finger would tell it.
    await run((clientX, clientY) => {
      canvas.setPointerCapture = () => {};
      for (const type of ['pointerdown', 'pointerup']) {
        canvas.dispatchEvent(new PointerEvent(type, {pointerType: 'touch', clientX, clientY}));
      }
    }, ...at);
  } else {
    await browser.click(kind, at);
  }
  await pictures();
}

// The red of each pixel in a part of the next picture.
const pixels = (...part) => run((x, y, wide, tall) => {
  draw();
  const copy = Object.assign(document.createElement('canvas'), {width: wide, height: tall});
  copy.getContext('2d').drawImage(canvas, -x, -y);
  return [
    ...copy.getContext('2d').getImageData(0, 0, wide, tall).data.filter((_, i) => i % 4 === 0)
  ];
}, ...part);

const stored = () => run(() => new Promise(resolve => {
  indexedDB.open('/home/1').onsuccess = ({target: {result: database}}) => {
    database.transaction('FILE_DATA').objectStore('FILE_DATA').getAll().onsuccess = ({target}) => {
      database.close();
      resolve(target.result.map(file => new TextDecoder().decode(file.contents)).join());
    };
  };
}));
const isKept = text => until(`"${text}" to be kept`, async () => (await stored()).includes(text));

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

// Browsers and drivers have bad moments of their own: the first case of a run that fails is tried
// once more in a new browser, and that is said.
let forgiven = false;
const everywhere = (title, body) => test(title, context => attempt(title, body).catch(error => {
  if (forgiven) throw error;
  forgiven = true;
  context.diagnostic(`tried once more after: ${error.message}`);
  return attempt(title, body);
}));
const butInWebKit = name === 'webkit' ? () => {} : everywhere;

// ---- The first lesson ----

// Where things are at 360 by 560.
const kOn = [170, 525], kS3 = [238, 286], kS5 = [86, 177];
const kSteps = [
  {text: 'Enter opens the next lesson', clicks: [[180, 140]], keys: ['Enter']},
  {text: 'One computer'},
  {text: 'It dies'},
  {text: 'So take five'},
  {text: 'Who will speak first?', clicks: [kS3], keys: ['3']},
  {text: 'time ran out first'},
  {text: 'How many of the five', clicks: [[180, 420]], keys: ['3']},
  {text: 'Three: S3 leads'},
  {text: 'Now switch S3 off', clicks: [kS3, [200, 330]], keys: ['3', 'c']},
  {text: 'Done.'},
  {text: 'Who tells the others?', clicks: [[180, 475]], keys: ['3']},
  {text: 'The silence is the message'},
  {text: 'Make S5 the leader', clicks: [kS5, [200, 248]], keys: ['5', 't']},
  {text: 'Done.'},
  {text: 'Silence starts an election', clicks: [], keys: []},
];

// Drawn without a graphics card, the motions between texts are most of what these tests cost.
function hurry() {
  const now = performance.now.bind(performance);
  performance.now = () => 8 * now();
}

for (const hand of ['mouse', 'keys', 'touch']) {
  everywhere(`lesson 1 to its end by ${hand}, each text read aloud once`, async () => {
    await visit('', {also: hurry});
    for (const {text, clicks = [kOn], keys = ['Space']} of kSteps) {
      await hears(text);
      await pictures();
      const lines = await run(() => heard.splice(0));
      assert.equal(lines.filter(line => line.includes(text)).length, 1, lines.join('\n'));
      if (hand === 'keys') await press(...keys);
      for (const at of hand === 'keys' ? [] : clicks) await click(hand, at);
    }
  });
}

butInWebKit('a demonstration is read aloud once', async () => {
  await visit('#leader-crash', {also: hurry});
  const texts =
      [...readFileSync('assets/scenarios/leader-crash.raft', 'utf8').matchAll(/^say "(.*?)"/gm)];
  await hears(texts[0][1]);
  await press('PageDown');
  await hears(texts[1][1]);
  await rests();
  assert.equal((await run(() => heard)).filter(line => line === texts[1][1]).length, 1);
});

// ---- Coming back ----

// A driver's question can get lost while a page gives way to another by itself; so the page says
// when it is there. `after` does a deed and waits for that.
function doorbell() {
  let rings = 0;
  return {
    files: {
      'other.html': '<script>onpageshow = () => fetch("bell", {method: "POST"})</script>',
      bell(response) { rings += 1; response.end(); },
    },
    async after(deed) {
      const before = rings;
      await deed();
      await until('the page to be there', () => rings > before);
    },
  };
}
const goBack = () => run(() => void setTimeout(() => history.back(), 200));

everywhere('whoever comes back in the same tab finds what they left', async () => {
  const door = doorbell();
  const {url} = await site({files: door.files, also: () => {
    performance.mark = what => what === 'first picture' && fetch('bell', {method: 'POST'});
  }});
  await door.after(() => browser.go(url + kMoment));
  await shown();
  for (let i = 0; i < 2; ++i) {
    await command(`bookmark "visit ${i}"`);
    await isKept(`visit ${i}`);
    // What is done last is written as the page is left.
    await door.after(() => run(() => void setTimeout(() => {
      answer('put x 1');
      location = 'other.html';
    }, 200)));
    await door.after(() => i === 0 ? browser.go(url) : goBack());
    await until('the bookmark', async () => (await ask('branches')).includes(`visit ${i}`));
  }
});

if (name === 'webkit') {
  everywhere('link after link opens in the same tab', async () => {
    const {url} = await site();
    for (let i = 0; i < 10; ++i) {
      await browser.go(`${url}?${i}${kMoment}`);
      await shown();
      await ask('put x 1');
    }
  });
}

everywhere('a database that does not answer is not waited for, nor overwritten', async () => {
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
  await isKept('precious');
  await run(() => { sessionStorage.silent = 1; });
  await reload();
  await reads('is not kept');
  await sees('the question to the database', () => !!window.answerAtLast);
  await run(() => answerAtLast());
  const before = await stored();
  await command('bookmark "fleeting"');
  await run(() => { program._keep(); draw(); });
  assert.match(before, /precious/);
  assert.equal(await stored(), before);
});

everywhere('a lesson that is loaded again goes on', async () => {
  await visit(kLesson, {also: hurry});
  await press('PageDown');
  await hears('It dies');
  await run(() => { program._keep(); draw(); });
  await isKept('lesson-01');
  await reload();
  await hears('It dies');
});

everywhere('Back closes a sheet, then leads to the first page, then away', async () => {
  const door = doorbell();
  const {url} = await site({files: door.files});
  await door.after(() => browser.go(url + 'other.html'));
  await browser.go(url);
  await shown();
  await click('mouse', [180, 140]);
  await hears('One computer');
  await press('Control+k');
  await sees('the palette', () => program._wants_text());
  await run(() => { heard.length = 0; history.back(); });
  await sees('the lesson', () => !program._wants_text());
  assert.deepEqual(await run(() => heard), []);
  await run(() => history.back());
  await hears('Enter opens the next lesson');
  await door.after(goBack);
});

butInWebKit('without a network it opens under both its addresses', async () => {
  const there = await visit('', {offline: true});
  await sees('the files to be kept',
             async () => (await navigator.serviceWorker.ready).active.state === 'activated');
  there.close();
  for (const address of ['index.html', '']) {
    await browser.go(`${there.url}${address}${kLesson}&lang=zh&page=1`);
    await hears('一台计算机');
  }
});

// ---- Where it cannot run as usual ----

butInWebKit('opened as a file it runs', async () => {
  await browser.go(`${pathToFileURL(`${folder}/index.html`)}${kLesson}&lang=zh`);
  await reads('一台计算机');
});

butInWebKit('in a sandbox it runs, or says what it needs', async () => {
  const frame = allowed => `<iframe width=360 height=560 sandbox="${allowed}" src="./${kLesson}">` +
      '</iframe><script>heard = [];' +
      'onmessage = ({data}) => heard.push(data.raftarium.said ?? "")</script>';
  const {url} = await site({files: {'a.html': frame('allow-scripts'), 'b.html': frame('')}});
  await browser.go(url + 'a.html');
  await hears('One computer');
  await browser.go(url + 'b.html');
  await browser.send('/frame', {id: 0});
  await reads('add allow-scripts').finally(() => browser.send('/frame', {id: null}));
});

butInWebKit('a strict policy gets a sentence, and what that asks for is enough', async () => {
  const under = async policy =>
      browser.go((await serve(folder, {headers: {'Content-Security-Policy': policy}})).url);
  await under("default-src 'none'");
  await reads('Content-Security-Policy forbids it');
  await under("default-src 'self'");
  await reads('for this folder: ');
  await under(/for this folder: (.*)/.exec(await pageText())[1]);
  await reads('Enter opens the next lesson');
});

butInWebKit('a missing file is named', async () => {
  for (const [file, language, sentence] of [
    ['load.js', 'en', 'load.js is missing'], ['program.bin', 'en', 'program.bin did not come'],
    ['program.bin', 'zh', 'program.bin 没有'], ['chinese.bin', 'zh', '（chinese.bin）没有']]) {
    await browser.go((await site({language, files: {[file]: null}})).url);
    await reads(sentence);
  }
});

butInWebKit('without WebGL it says what to switch on', async () => {
  await browser.go(
      (await site({also: () => HTMLCanvasElement.prototype.getContext = () => null})).url);
  await reads('switch on graphics acceleration');
});

// ---- Weight ----

butInWebKit('while the program comes, its name covers the canvas, which is black', async () => {
  const there = await site({files: {'program.bin'() {}}});
  await browser.go(there.url);
  const seen = await run(() => {
    const top = document.elementFromPoint(100, 100);
    return [top.innerText, getComputedStyle(top).backgroundColor];
  });
  there.close();
  assert.deepEqual(seen, ['Raftarium', 'rgb(244, 245, 247)']);
});

butInWebKit('half a megabyte brings the first picture, and a click on it is not lost', async () => {
  const kFirstMost = 460_000;
  for (const [language, text] of [['en-US', 'One computer'], ['zh-CN', '一台计算机']]) {
    const bytes = readFileSync(`${folder}/program.bin`);
    let sendRest;
    const there = await site({language, files: {'program.bin'(response) {
      response.writeHead(200, {'Content-Type': 'application/octet-stream'});
      response.write(bytes.subarray(0, kFirstMost));
      sendRest = () => response.end(bytes.subarray(kFirstMost));
    }}});
    await browser.go(there.url);
    await sees('the first picture (has it grown, or does app/web/profile_startup.js miss a function?)',
               () => wait.hidden);
    await click('mouse', [180, 140]);
    sendRest();
    await hears(text);
    const others = [...there.sent.values()].reduce((sum, length) => sum + length);
    assert.ok(
        others < (language === 'en-US' ? 40_000 : 170_000), `${others} bytes beside the program`);
  }
});

// ---- The picture ----

butInWebKit('letters stay clean when Chinese has come, and the page rests', async () => {
  await visit('', {also: () => {
    const {fetch} = window;
    const allowed = new Promise(resolve => { window.allow = resolve; });
    window.fetch = async file => (/chinese/.test(file) && await allowed, fetch(file));
  }});
  await rests();
  const before = await pixels(0, 0, 360, 230);
  await run(() => allow());
  await click('mouse', [100, 290]);
  await hears('下一课');
  await click('mouse', [100, 290]);
  await rests();
  assert.equal(
      (await pixels(0, 0, 360, 230)).filter((red, i) => Math.abs(red - before[i]) > 4).length, 0);
});

everywhere('any Chinese of an own lesson is drawn, and bold', async () => {
  const texts = [...'领啊瞌喆?'];  // Our own texts have only the first.
  const lesson =
      `# lesson: 1\ncluster 3\nshow ring\n${texts.map(text => `say "${text}"\n`).join('')}`;
  await visit('#src=own.raft&lang=zh', {also: hurry, files: {'own.raft': lesson}});
  const ink = {};
  for (const text of texts) {
    await hears(text);
    ink[text] = (await pixels(140, 380, 80, 90)).reduce((sum, red) => sum + 255 - red, 0);
    await press('Space');
  }
  assert.equal(new Set(Object.values(ink)).size, texts.length, JSON.stringify(ink));
  for (const text of '瞌喆啊') assert.ok(ink[text] > 0.9 * ink['领'], JSON.stringify(ink));
});

butInWebKit('on a dense screen no letter is drawn small and enlarged', async () => {
  await visit(`${kMoment}&lang=zh`, {also: () => {
    Object.assign(window, {devicePixelRatio: 2, sizes: []});
    CanvasRenderingContext2D.prototype.fillText = function() {
      sizes.push(+/([\d.]+)px/.exec(this.font)[1]);
    };
  }});
  const sizes = await run(() => sizes);
  assert.ok(sizes.length > 20 && Math.min(...sizes) >= 16, `${[...new Set(sizes)]}`);
});

butInWebKit('a new size has its picture at once', async () => {
  await visit();
  const corner = await run(() => new Promise(resolve => {
    canvas.style.width = '400px';
    // It is told after the page's own, as the last before the browser paints.
    new ResizeObserver(() => {
      const copy = document.createElement('canvas').getContext('2d');
      copy.drawImage(canvas, 0, 0);
      resolve([canvas.width, copy.getImageData(2, 2, 1, 1).data[0]]);
    }).observe(canvas);
  }));
  assert.deepEqual(corner, [400, 255]);
});

butInWebKit('at 360 pixels no button lies on another', async () => {
  // How many rims a line crosses on its way down.
  const rims = async (x, from, to) => (await pixels(x, from, 1, to - from))
      .filter((red, i, all) => red < 245 && all[i - 1] >= 245).length;
  await visit('', {also: hurry});
  assert.equal(await rims(40, 236, 318), 4);
  await press('Enter');
  await hears('One computer');
  await pictures();
  const row = await pixels(0, 508, 360, 1);  // Above the letters.
  const end = row.findLastIndex(red => red < 100);
  assert.ok(end > 180);
  assert.equal(Math.min(...await pixels(end + 3, 508, 6, 34)), 255);
  await run(link => { location.hash = link; }, `${kLesson}&page=6`);
  await hears('How many of the five');
  await pictures();
  assert.equal(await rims(280, 512, 560), 0, 'an answer reaches into the foot');
});

// ---- Hands ----

butInWebKit('logs that are dropped, gzipped, become a recording', async () => {
  await visit();
  const logs = [1, 2, 3].map(n => [...readFileSync(`tests/app/logs/ovsdb/s${n}.log.gz`)]);
  await run(all => {
    const files = all.map((bytes, i) => new File([new Uint8Array(bytes)], `s${i + 1}.log.gz`));
    document.dispatchEvent(Object.assign(new Event('drop'), {dataTransfer: {files}}));
  }, logs);
  await hears('which stay on this machine');
});

butInWebKit('a notch of the wheel is one step', async () => {
  await visit();
  const steps = await run(() => {
    const all = [];
    program._wheel = (_, y) => all.push(y);
    // No driver turns a real wheel. This one counts as Firefox's: in lines, if the mode is asked
    // first.
    let lines;
    canvas.dispatchEvent(Object.defineProperties(new WheelEvent('wheel'), {
      deltaMode: {get: () => (lines ??= true) ? 1 : 0},
      deltaY: {get: () => (lines ??= false) ? 6 : 100}}));
    canvas.dispatchEvent(new WheelEvent('wheel', {deltaMode: 1, deltaY: 3}));
    return all;
  });
  assert.deepEqual(steps, [-1, -1]);
});

butInWebKit('the browser keeps its keys, and ours have others', async () => {
  await visit(kMoment);
  await command('crash S1');
  const before = await ask('state');
  await run(() => {
    window.taken = [];
    addEventListener('keydown', event => {
      if (event.defaultPrevented && !/Control|Alt/.test(event.key)) taken.push(event.key);
      event.preventDefault();  // The test stays where it is.
    });
  });
  await press(
      'Control+r', 'Control+l', 'Control+f', 'Alt+ArrowLeft', 'Control+k', 'Control+r', 'Escape');
  assert.deepEqual(await run(() => taken), ['k', 'Escape']);
  assert.equal(await ask('state'), before);
  await press('Shift+R');
  await until('the scenario to restart', async () => JSON.parse(await ask('state S1')).servers[0].up);
});

for (const host of ['127.0.0.1', 'plain.test']) {
  butInWebKit(`a link that is copied at ${host} leads to the same cluster`, async () => {
    const url = (await site()).url.replace('127.0.0.1', host);
    await browser.go(url + kMoment);
    await shown();
    assert.equal(await run(() => isSecureContext), host !== 'plain.test');
    await command('crash S3');
    const here = await ask('state');
    await run(() => addEventListener('paste', event => {
                window.link = event.clipboardData.getData('text');
              }));
    const link = await until('the link', async () => {
      await run(() => canvas.focus());
      await press('Shift+L', 'Control+k', 'Control+v', 'Escape');
      return run(base => window.link?.startsWith(base) && link, url);
    });
    await visit(new URL(link).hash);
    assert.equal(await ask('state'), here);
  });
}

butInWebKit('a link that cannot be copied is shown', async () => {
  const {url} = await visit(kMoment, {also: () => {
    delete Navigator.prototype.clipboard;
    document.execCommand = () => false;
  }});
  await press('Shift+L');
  await reads(`${url}#first-election`);
});

butInWebKit('pinyin is seen while it is typed', async () => {
  await visit(kMoment);
  await press('b');
  await sees('a field', () => document.activeElement === typing);
  // Only Chromium lets a driver be the input method.
  const real = name === 'chromium';
  const pretend = (type, text) => run((kind, value) => {
    typing.value = value;
    typing.dispatchEvent(new InputEvent('input', {isComposing: true}));
    typing.dispatchEvent(new CompositionEvent(kind));
  }, type, text);
  await (
      real ? browser.devtools(
                 'Input.imeSetComposition', {text: 'keshui', selectionStart: 6, selectionEnd: 6}) :
             pretend('compositionstart', 'keshui'));
  await sees(
      'the pinyin',
      () => getComputedStyle(typing).opacity === '1' && typing.clientWidth > 30 &&
          typing.offsetTop > 0 && typing.value === 'keshui');
  await (
      real ? browser.devtools('Input.insertText', {text: '瞌睡'}) :
             pretend('compositionend', '瞌睡'));
  await run(() => document.dispatchEvent(
      Object.assign(new Event('paste'), {clipboardData: {getData: () => '时刻'}})));
  await run(
      () => ['keydown', 'keyup'].forEach(
          type => typing.dispatchEvent(
              new KeyboardEvent(type, {key: 'v', ctrlKey: type === 'keydown'}))));
  await press('Enter');
  assert.match(await ask('branches'), /瞌睡时刻/);
  assert.equal(await run(() => getComputedStyle(typing).opacity), '0');
});

butInWebKit('it has the cluster of drive; a right click or a long press crashes S3', async () => {
  const input =
      readFileSync('assets/scenarios/first-election.raft', 'utf8') + 'goto 400ms\nstate\n';
  const state = execFileSync(native, ['drive'], {input, maxBuffer: 1 << 28})
                    .toString()
                    .trim()
                    .split('\n')
                    .pop();
  for (const [hand, button] of [['mouse', 2], ['touch', 0]]) {
    await visit(kMoment);
    assert.equal(await ask('state'), state);
    await run(() => { longer[500] = 0; });
    await browser.click(hand, [245, 250], button);
    await run(() => { longer[500] = 1e6; });
    await pictures();
    await click(hand, [120, 100]);
    await until('S3 to be down', async () => !JSON.parse(await ask('state S3')).servers[0].up);
  }
});
