// Connects the program to the browser: the canvas and its size, mouse and touch input, keys and
// text, files, and the URL that selects what to open. Runs after load.js and shares its scope.
'use strict';

const typing = document.querySelector('textarea');
const embedded = window.parent !== window;

// Emscripten's module. Until all of it has come, what is said to it waits.
const early = [];
let program = new Proxy({}, {get: (_, name) => (...values) => void early.push([name, values])});
let runs = false;
let beginToRun;
const running = new Promise(resolve => { beginToRun = resolve; });

// A sentence over the canvas, until it is closed; `text` can be taken from there.
const aside = document.querySelector('aside');
function notify(english, inChinese, text = '') {
  aside.querySelector('span').textContent = chinese ? inChinese : english;
  aside.querySelector('output').textContent = text;
  aside.hidden = false;
}
aside.querySelector('button').addEventListener('click', () => {
  aside.hidden = true;
  canvas.focus({preventScroll: true});
});

// ---- Pictures ----

let due = 0;  // The animation frame or timeout that brings the next one.
let sleeping = 0;

function wake() {
  clearTimeout(sleeping);
  if (!due) due = requestAnimationFrame(draw);
}

function draw() {
  cancelAnimationFrame(due);
  clearTimeout(sleeping);
  due = 0;
  if (!runs || canvas.hidden) return;
  const seconds = program._picture();
  followText();
  followLanguage();
  holdBack();
  keep();
  deliver();
  tell();
  if (seconds === 0) wake();
  if (seconds > 0) sleeping = setTimeout(wake, seconds * 1000);
}

// It empties the canvas: a picture has to follow before the browser shows that.
function fit(module) {
  const dense = window.devicePixelRatio || 1;
  const wide = canvas.clientWidth, tall = canvas.clientHeight;
  if (!wide || !tall) return;
  canvas.width = Math.round(wide * dense);
  canvas.height = Math.round(tall * dense);
  module._surface(wide, tall, canvas.width, canvas.height);
}

// ---- Letters that our fonts lack (letters.cpp) ----

const kLetters = '"Noto Sans CJK SC", "PingFang SC", "Microsoft YaHei", sans-serif';
const slate = Object.assign(document.createElement('canvas'), {lang: 'zh-CN'});
const chalk = slate.getContext('2d', {willReadFrequently: true});
let letter;  // The one that was measured last.

function measureLetter(code, weight, size) {
  if (slate.height < 3 * size) slate.width = slate.height = Math.ceil(3 * size);
  chalk.font = `${weight} ${size}px ${kLetters}`;
  const text = String.fromCodePoint(code);
  const ink = chalk.measureText(text);
  const [left, right, top, bottom] = ['Left', 'Right', 'Ascent', 'Descent'].map(
      side => Math.ceil(ink[`actualBoundingBox${side}`]) + 1);
  letter = {text, left, top, wide: Math.max(left + right, 1), tall: Math.max(top + bottom, 1)};
  return [ink.width, -left, -top, letter.wide, letter.tall];
}

function paintLetter() {
  const {text, left, top, wide, tall} = letter;
  chalk.clearRect(0, 0, slate.width, slate.height);
  chalk.fillText(text, left, top);
  const {data} = chalk.getImageData(0, 0, wide, tall);
  const ink = new Uint8Array(wide * tall);
  for (let i = 0; i < ink.length; ++i) ink[i] = data[4 * i + 3];
  return ink;
}

// ---- Pointer and fingers ----
//
// A finger that taps clicks, one that moves drags or scrolls, one that rests opens the menu of what
// is under it; two fingers enlarge.

const fingers = new Map();
let press = null;  // A finger that is down, before it is known what it means.
let pinch = 0;

const button = (which, down) => { program._button(which, down); wake(); };

function point(event) {
  program._pointer(event.clientX, event.clientY, event.pointerType === 'touch' ? 1 : 0);
  wake();
}

function settle(kind) {
  clearTimeout(press.timer);
  press.kind = kind;
  if (kind === 'drag') button(0, 1);
  if (kind === 'menu') { button(1, 1); button(1, 0); navigator.vibrate?.(10); }
}

function apart() {
  const [a, b] = [...fingers.values()];
  return Math.hypot(a.clientX - b.clientX, a.clientY - b.clientY);
}

canvas.addEventListener('pointerdown', event => {
  canvas.setPointerCapture(event.pointerId);
  canvas.focus({preventScroll: true});
  if (event.pointerType !== 'touch') {
    point(event);
    return button([0, 2, 1][event.button] ?? 0, 1);
  }
  fingers.set(event.pointerId, event);
  if (fingers.size === 2) {
    if (press?.kind === 'drag') button(0, 0);
    if (press) clearTimeout(press.timer);
    press = null;
    pinch = apart();
    return;
  }
  point(event);
  press = {x: event.clientX, y: event.clientY, kind: ''};
  press.timer = setTimeout(() => settle('menu'), 500);
});

canvas.addEventListener('pointermove', event => {
  if (fingers.has(event.pointerId)) fingers.set(event.pointerId, event);
  if (fingers.size === 2) {
    const now = apart();
    program._enlarge(now / pinch);
    pinch = now;
    return wake();
  }
  if (press && !press.kind) {
    if (Math.hypot(event.clientX - press.x, event.clientY - press.y) < 10) return;
    settle(!runs || program._scrolls() ? 'scroll' : 'drag');
  }
  if (press?.kind === 'scroll') {
    program._push(event.clientY - press.y);
    press.y = event.clientY;
    return wake();
  }
  point(event);
});

function lift(event) {
  if (event.pointerType !== 'touch') return button([0, 2, 1][event.button] ?? 0, 0);
  fingers.delete(event.pointerId);
  if (!press) return;
  clearTimeout(press.timer);
  if (!press.kind && event.type === 'pointerup') { button(0, 1); button(0, 0); }
  if (press.kind === 'drag') button(0, 0);
  press = null;
  // The keyboard of a phone opens only from within the tap.
  draw();
  draw();
}
canvas.addEventListener('pointerup', lift);
canvas.addEventListener('pointercancel', lift);
canvas.addEventListener('contextmenu', event => event.preventDefault());
canvas.addEventListener('wheel', event => {
  // In a course page the wheel is the page's, until somebody has clicked here.
  if (embedded && document.activeElement !== canvas) return;
  event.preventDefault();
  // Firefox counts in pixels, as all others do, only if the mode is asked for last.
  const {deltaX, deltaY, deltaMode} = event;
  const inStep = [100, 3, 1][deltaMode];  // Pixels, lines, pages.
  program._wheel(-deltaX / inStep, -deltaY / inStep);
  wake();
}, {passive: false});

// ---- Keys and text ----

const call = (name, ...values) => program.ccall(
    name, 'number', values.map(value => typeof value === 'string' ? 'string' : 'number'), values);
const mac = /Mac|iP/.test(navigator.platform);

// Input methods speak to text fields alone, so one has the focus while text is typed.
function followText() {
  if (program._wants_text()) placeTyping();
  if (!document.hasFocus()) return;
  const wanted = program._wants_text() ? typing : canvas;
  const now = document.activeElement;
  if (now !== wanted && (now === typing || now === canvas)) wanted.focus({preventScroll: true});
}

// At the text cursor: there it shows what is being composed, and the input method its choices.
function placeTyping() {
  const [x, y, tall] = [0, 1, 2].map(which => program._caret(which));
  typing.style.width = '1px';
  const wide = Math.min(typing.scrollWidth + 2, canvas.clientWidth);
  Object.assign(typing.style, {
    width: `${wide}px`,
    left: `${Math.min(x, canvas.clientWidth - wide)}px`,
    top: `${y + (tall - typing.offsetHeight) / 2}px`
  });
}

// Function keys, and keys with Ctrl or Alt, are the browser's, unless they do something here.
function isBrowsers(event, held) {
  if (event.metaKey && !mac) return true;
  if (!(held & 5) && !/^F\d/.test(event.key)) return false;
  if (/^(Control|Alt|Shift|Meta)$/.test(event.key) || event.getModifierState('AltGraph'))
    return false;
  const edits = /^([acvxyz]|Arrow.*|Home|End|Backspace|Delete)$/i;
  if (program._wants_text() && (held & 1 ? edits.test(event.key) : mac)) return false;
  return !call('has_keys', event.key, event.code, held);
}

function key(event) {
  if (event.isComposing || event.keyCode === 229) return;
  const down = event.type === 'keydown';
  // Out of the canvas, as out of any part of a page.
  if (event.key === 'Tab' && !program._wants_text()) return;
  const ctrl = mac ? event.metaKey || event.ctrlKey : event.ctrlKey;
  const held = (ctrl ? 1 : 0) | (event.shiftKey ? 2 : 0) | (event.altKey ? 4 : 0);
  if (down && isBrowsers(event, held)) return;
  const text = call('key', event.key, event.code, down ? 1 : 0, event.repeat ? 1 : 0, held);
  wake();
  if (!down) return;
  const sign = [...event.key].length === 1 && !ctrl;
  if (text && sign) return typing.focus({preventScroll: true});  // It gets the letter.
  const pastes = ctrl && event.key.toLowerCase() === 'v';
  if (!pastes) event.preventDefault();
  if (sign && !event.altKey) call('text', event.key);
}
for (const element of [canvas, typing]) {
  element.addEventListener('keydown', key);
  element.addEventListener('keyup', key);
}
typing.addEventListener('input', event => {
  if (event.isComposing) return placeTyping();
  if (typing.value) call('text', typing.value);
  typing.value = '';
  wake();
});
typing.addEventListener('compositionstart', () => typing.classList.add('composing'));
typing.addEventListener('compositionend', () => {
  typing.classList.remove('composing');
  call('text', typing.value);
  typing.value = '';
  wake();
});
document.addEventListener('paste', event => {
  call('pasted', event.clipboardData.getData('text/plain'));
  wake();
});
window.addEventListener('blur', () => { program._focus(0); wake(); });
window.addEventListener('focus', () => { program._focus(1); wake(); });

async function copy(text) {
  try {
    return await navigator.clipboard.writeText(text);
  } catch {
    // On plain http there is only the older way, which copies what is selected.
  }
  notify('This browser lets the page copy nothing; please copy it from here:',
         '浏览器不允许本页复制；请从这里手动复制：', text);
  const focused = document.activeElement;
  getSelection().selectAllChildren(aside.querySelector('output'));
  if (document.execCommand('copy')) {
    aside.hidden = true;
    getSelection().removeAllRanges();
    focused.blur();
    return focused.focus({preventScroll: true});
  }
  await null;  // Until the picture is done that says "copied".
  program._not_copied();
  wake();
}

// ---- The browser's Back: it closes a sheet, then leads to the first page, and only then away ----
//
// For that the history has one more entry of this address while there is something to close.

let address = location.href;
let holds = history.state === 'inside';

function holdBack() {
  // Whoever has only looked at a link leaves at once.
  if (embedded || holds || navigator.userActivation?.hasBeenActive === false) return;
  if (!program._can_go_back()) return;
  history.pushState('inside', '');
  holds = true;
}

window.addEventListener('popstate', () => {
  const back = holds && address === location.href;
  address = location.href;
  holds = history.state === 'inside';
  if (!back || holds) return;
  if (!program._can_go_back()) return history.back();
  program._go_back();
  wake();
});

// ---- What is kept ----

let kept = null;  // Null: nothing is. In a course page that is as it should be: it says what opens.
let changed = false;

function notKept() {
  notify("The browser's storage does not answer, so what you do now is not kept; what was kept " +
             'before stays, and a new tab may find it.',
         '浏览器的存储没有响应，现在做的事不会保存；以前保存的还在，可以换一个标签页再试。');
}

// As [path below it, bytes].
function filesIn(folder) {
  const {FS} = program;
  return FS.readdir(folder).filter(name => name !== '.' && name !== '..').flatMap(name => {
    const path = `${folder}/${name}`;
    if (!FS.isDir(FS.stat(path).mode)) return [[`/${name}`, FS.readFile(path)]];
    return filesIn(path).map(([below, bytes]) => [`/${name}${below}`, bytes]);
  });
}

let complained = false;

function keep() {
  if (!changed || !kept) return;
  changed = false;
  const files = filesIn(program.ENV.HOME).map(([path, bytes]) => [kept.home + path, bytes]);
  kept.write(new Map(files)).catch(() => {
    kept?.close();
    if (!complained) notKept();
    complained = true;
  });
}

// Whoever looks elsewhere may not come back.
function leave() {
  if (runs) program._keep();
  keep();
  kept?.close();
}
document.addEventListener('visibilitychange', () => document.hidden && leave());
window.addEventListener('pagehide', leave);
// While it was frozen, another visit may have kept something newer.
window.addEventListener('pageshow', event => {
  if (!event.persisted || !kept) return;
  kept = null;
  location.reload();
});

// ---- Files that the program has written: they go to whoever reads the page ----

const kWritten = '/Downloads';

function deliver() {
  for (const name of program.FS.readdir(kWritten)) {
    if (name.startsWith('.')) continue;
    const path = `${kWritten}/${name}`;
    download(name, new Blob([program.FS.readFile(path)]));
    program.FS.unlink(path);
  }
}

// A script, or the logs of a cluster. They stay in this page's memory, until the next ones come.
let opened = [];
async function openFiles(files) {
  await running;
  const all = await Promise.all(files.map(async file => {
    const unpacked = () => new Response(file.stream().pipeThrough(new DecompressionStream('gzip')));
    // Of what cannot be read or unpacked the program says that it found nothing in it.
    const bytes = (file.name.endsWith('.gz') ? unpacked() : file).arrayBuffer();
    return new Uint8Array(await bytes.catch(() => 0));
  }));
  for (const path of opened) if (!path.endsWith('.raft')) program.FS.unlink(path);
  opened = [];
  files.forEach((file, i) => {
    const name = file.name.replaceAll('/', '-');
    const path = opened.includes(`/tmp/${name}`) ? `/tmp/${i + 1}-${name}` : `/tmp/${name}`;
    program.FS.writeFile(path, all[i], {canOwn: true});
    opened.push(path);
    call('dropped', path);
  });
  wake();
}
document.addEventListener('dragover', event => event.preventDefault());
document.addEventListener('drop', event => {
  event.preventDefault();
  openFiles([...event.dataTransfer.files]);
});

// ---- For those who can't see the canvas, and for a page around this one ----

const said = document.getElementById('said');
const read = name => program.ccall(name, 'string', [], []);
let done = '';

function tell() {
  const news = read('news').trim();
  if (news) {
    const lines = document.createElement('p');
    lines.textContent = news;
    said.append(lines);
    while (said.children.length > 20) said.firstChild.remove();
  }
  const now = read('last_command');
  if (embedded && (news || now !== done)) {
    window.parent.postMessage({raftarium: {did: now !== done ? now : '', said: news}}, '*');
  }
  done = now;
}

const answer = line => JSON.parse(program.ccall('answer', 'string', ['string'], [line]));

window.addEventListener('message', event => {
  const line = event.data?.raftarium;
  if (typeof line !== 'string' || !runs) return;
  event.source.postMessage({raftarium: {line, answer: answer(line)}}, {targetOrigin: '*'});
  wake();
});
for (const button of document.querySelectorAll('.spoken button')) {
  button.addEventListener('click', () => {
    for (const down of [1, 0]) call('key', button.value, button.value, down, 0, 0);
    wake();
  });
}
document.querySelector('.spoken form').addEventListener('submit', async event => {
  event.preventDefault();
  await running;
  const field = event.target.elements[0];
  const result = answer(field.value);
  const line = document.createElement('p');
  line.textContent = result.error ?? (result.help || 'ok');
  said.append(line);
  field.value = '';
  wake();
});

// ---- Languages ----

let words = null;  // The Chinese ones, once they have been asked for.
let language = 'en';

function bringWords(module, bytes) {
  module.ccall('words', null, ['string', 'array', 'number'],
               ['zh', new Uint8Array(bytes), bytes.byteLength]);
}

async function followLanguage() {
  const now = read('language');
  chinese = now === 'zh';
  if (now === language) return;
  document.documentElement.lang = language = now;
  const labels = chinese ? ['返回', '继续', '命令'] : ['Back', 'Continue', 'Command'];
  document.querySelectorAll('.spoken button, .spoken span')
      .forEach((element, i) => { element.textContent = labels[i]; });
  if (!chinese || await words) return;
  words = fetchWords();
  const bytes = await words;
  if (!bytes) {
    return notify('The Chinese words (chinese.bin) did not come; please load the page again.',
                  '中文文本（chinese.bin）没有载入；请重新载入网页。');
  }
  bringWords(program, bytes);
  wake();
}

// ---- What the program tells the page ----

let recorder = null;
const fonts = new Map();

let fills = false;  // What the program was told last.
document.addEventListener('fullscreenchange', () => {
  fills = document.fullscreenElement !== null;
  program._fills_screen(fills ? 1 : 0);
  wake();
});

const page = {
  measureLetter,
  paintLetter,
  fillScreen(number) {
    const wished = number !== 0;
    if (wished === fills) return;
    fills = wished;
    const done =
        wished ? document.documentElement.requestFullscreen?.() : document.exitFullscreen();
    done?.catch(() => { program._fills_screen(0); fills = false; });
  },
  font(family, weight, bytes) {
    let text = '';
    for (let i = 0; i < bytes.length; i += 8192) {
      text += String.fromCharCode(...bytes.subarray(i, i + 8192));
    }
    fonts.set(family + weight, `@font-face{font-family:"${family}";font-weight:${weight};` +
                               `src:url(data:font/ttf;base64,${btoa(text)})}`);
  },
  async png(path, svg, pixels) {
    const image = new Image();
    image.src = URL.createObjectURL(new Blob(
        [svg.replace('<style>', `<style>${[...fonts.values()].join('')}`)],
        {type: 'image/svg+xml'}));
    await image.decode();
    const paper = document.createElement('canvas');
    paper.width = Math.round(pixels);
    paper.height = Math.round(pixels * image.height / image.width);
    const drawing = paper.getContext('2d');
    drawing.fillStyle = '#fff';
    drawing.fillRect(0, 0, paper.width, paper.height);
    drawing.drawImage(image, 0, 0, paper.width, paper.height);
    URL.revokeObjectURL(image.src);
    paper.toBlob(blob => download(path.split('/').pop(), blob));
  },
  chooseFile() {
    const chooser = document.createElement('input');
    chooser.type = 'file';
    chooser.multiple = true;
    chooser.onchange = () => openFiles([...chooser.files]);
    chooser.click();
  },
  end() {
    giveUp('What was done is kept. This page can be closed; load it again to go on.',
           '做过的事都已保存。可以关闭网页；再次打开即可继续。');
  },
  cursor(name) { canvas.style.cursor = name; },
  copied: copy,
  beginRecording() {
    const kind = ['video/webm;codecs=vp9', 'video/webm', 'video/mp4'].find(
        one => window.MediaRecorder?.isTypeSupported(one));
    if (!kind || !canvas.captureStream) return false;
    const parts = [];
    recorder = new MediaRecorder(canvas.captureStream(30), {mimeType: kind});
    recorder.ondataavailable = event => parts.push(event.data);
    recorder.onstop = () => download(recorder.name, new Blob(parts, {type: kind}));
    recorder.start(1000);
    return true;
  },
  endRecording(name) {
    recorder.name = name;
    recorder.stop();
  },
};

function download(name, blob) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(blob);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60000);
}

// ---- The beginning ----

const kFetched = '/tmp/fetched.raft';
// In a sandbox it is a fault even to ask.
const offline = origin.startsWith('http') ? navigator.serviceWorker : undefined;

// A version that came at the last visit takes over before anything of the old one runs.
async function takeNewVersion() {
  const worker = (await offline?.getRegistration().catch(() => null))?.waiting;
  if (!worker) return;
  await new Promise(resolve => {
    offline.addEventListener('controllerchange', resolve);
    worker.postMessage('take over');
    setTimeout(resolve, 2000);
  });
  location.reload();
  await new Promise(() => {});
}

// Waits two seconds for what `reading` brings. What comes later is left as it is.
async function takeKept(reading) {
  kept = await Promise.race([reading, pause(2000)]);
  if (kept) return;
  notKept();
  reading.then(late => {
    if (!late || late.files.size) return late?.close();
    kept = late;  // There is nothing to overwrite.
    aside.hidden = true;
    wake();
  });
}

function prepare({FS, ENV}, script) {
  ENV.HOME = kept?.home ?? '/home/0';
  ENV.LANG = navigator.language.replace('-', '_') + '.UTF-8';
  FS.mkdirTree(ENV.HOME);
  FS.mkdir(kWritten);
  FS.chdir(kWritten);
  if (script) FS.writeFile(kFetched, script);
  for (const [path, bytes] of kept?.files ?? []) {
    FS.mkdirTree(path.replace(/[^/]*$/, ''));
    FS.writeFile(path, bytes);
  }
  // The program writes each file beside its place, and renames it.
  const {rename} = FS;
  FS.rename = (from, to) => { changed = true; rename(from, to); };
}

// A function was called that is in the rest of the program.
class NotYet extends Error {}

// The program of its `first` part; its `complete` takes the rest.
async function make(first, script, itsWords) {
  const absent = new Proxy({}, {get: () => () => { throw new NotYet(); }});
  let primary;
  const module = await Raftarium({
    page,
    preRun: [module => prepare(module, script)],
    instantiateWasm(imports, use) {
      WebAssembly.instantiate(first, new Proxy(imports, {get: (own, name) => own[name] ?? absent}))
          .then(instance => { primary = instance.exports; use(instance); }, stopped);
    },
  });
  bringWords(module, itsWords);
  module.complete = rest => WebAssembly.instantiate(rest, {primary});
  return module;
}

// Draws the first picture. False: that takes the rest, and this module is of no more use.
function show(module) {
  const likes = what => matchMedia(`(prefers-${what})`).matches;
  const looks = (likes('color-scheme: dark') ? 'dark ' : '') +
                (likes('reduced-motion: reduce') ? 'still' : '');
  // A script may be named as it lies beside the page.
  const {href} = Object.assign(document.createElement('a'), {href: wished.get('src')});
  const link = location.hash.replace(/([#&]src=)[^&]+/, `$1${encodeURIComponent(href)}`);
  try {
    module.callMain([location.href.split('#')[0], link, kFetched, looks]);
    fit(module);
    module._first_picture();
  } catch (error) {
    if (error instanceof NotYet) return false;
    throw error;
  }
  early.length = 0;  // Nobody saw what they were pressing.
  wait.hidden = !canvas.hidden;
  performance.mark('first picture');
  if (!embedded) canvas.focus({preventScroll: true});
  return true;
}

function run(module) {
  program = module;
  runs = bar.hidden = true;
  for (const [name, values] of early) program[name](...values);
  new ResizeObserver(() => { fit(program); draw(); }).observe(canvas);
  beginToRun();
  performance.mark('whole');
  if (embedded) window.parent.postMessage({raftarium: {ready: true}}, '*');
  if (!embedded) offline?.register('offline.js').catch(() => {});
}

async function start(nextPart, askedWords) {
  const name = nextPart();
  const [first, rest] = [nextPart(), nextPart()].map(part => part.then(WebAssembly.compile));
  await takeNewVersion();
  const reading = embedded ? null : Kept.read().catch(() => null);
  const script = wished.get('src') && await fetch(wished.get('src'))
      .then(answer => answer.ok ? answer.text() : '').catch(() => '');
  await first;
  if (reading) await takeKept(reading);
  // Whoever was here before has all files at hand, and may have chosen another language.
  const known = kept?.files.size > 0;
  words = askedWords ?? (known ? fetchWords() : null);
  const parts = [await first, script, await words ?? await name];
  const quick = !known && await make(...parts);
  const shown = quick && show(quick);
  const module = shown ? quick : await make(...parts);
  await module.complete(await rest);
  if (!shown) show(module);
  run(module);
}
window.addEventListener('error', ({error}) => {
  if (error instanceof WebAssembly.RuntimeError) stopped(error);
});
canvas.addEventListener('webglcontextlost', () => {
  giveUp('The browser has taken the graphics away; please load the page again: nothing is lost.',
         '浏览器收回了绘图能力；请重新载入网页，什么都没有丢。');
});
window.addEventListener('hashchange', () => {
  if (/[#&]src=/.test(location.hash)) return location.reload();
  call('follow', location.hash);
  wake();
});
