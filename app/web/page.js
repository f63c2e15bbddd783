// Connects the program to the browser: the canvas and its size, mouse and touch input, keys and
// text, and files. Runs after load.js and shares its scope.
'use strict';

const textInput = document.querySelector('textarea');
const embedded = window.parent !== window;
// Whether this page belongs to a <raftarium-view>, which opens the link (embed.js).
const hosted = embedded && location.search === '?view';
const tellParent = news => window.parent.postMessage({raftarium: news}, '*');

// The Emscripten module. Until it runs, a proxy discards the input for it.
let program = new Proxy({}, {get: () => () => {}});
let isRunning = false;
let resolveRunning;
const running = new Promise(resolve => { resolveRunning = resolve; });

// Shows a message over the canvas until the user closes it. `text` is shown for copying.
const aside = document.querySelector('aside');
function notify(english, inChinese, text = '') {
  aside.querySelector('span').textContent = chinese ? inChinese : english;
  aside.querySelector('output').textContent = text;
  aside.hidden = false;
}
aside.querySelector('button').addEventListener('click', () => {
  aside.hidden = true;
  focusPage();
});

// ---- Frames ----

let frameRequest = 0;  // The pending animation frame, or 0.
let frameWindow = window;  // The window that has that request.
let sleepTimer = 0;
let drawsFrames = !hosted;
let awaitsTranslations = false;
let shownSize = [960, 540];  // In CSS pixels, when the canvas was last part of the layout.
let fittedRatio = 0;  // The screen's pixel ratio at that time.
let hostScale = 1;  // The factor by which the embedding page magnifies this one.

function wake() {
  clearTimeout(sleepTimer);
  // A hidden page gets no animation frames, but the projector's window must go on.
  const visibleWindow = document.hidden && projector ? projector.window : window;
  if (frameRequest && frameWindow === visibleWindow) return;
  frameWindow.cancelAnimationFrame(frameRequest);
  frameWindow = visibleWindow;
  frameRequest = frameWindow.requestAnimationFrame(draw);
}
document.addEventListener('visibilitychange', () => projector && wake());

function draw({keepsHtml = false} = {}) {
  frameWindow.cancelAnimationFrame(frameRequest);
  clearTimeout(sleepTimer);
  frameRequest = 0;
  if (!isRunning || !drawsFrames || awaitsTranslations || canvas.hidden) return;
  if (devicePixelRatio !== fittedRatio) fit(program);
  program._set_storage_fails(storageFails);
  const seconds = program._draw_frame();
  drawProjector();
  if (!keepsHtml) updateHtml(program);
  updateTextFocus();
  updateLanguage();
  updateEntry();
  if (program._has_new_progress()) shareProgress();
  persistFiles();
  deliverDownloads();
  announce();
  if (seconds === 0) wake();
  if (seconds > 0) sleepTimer = setTimeout(wake, seconds * 1000);
  if (seconds !== 0 && hosted) tellParent({idle: true});
}

// Resizing clears the canvas, so the caller must draw a frame before the browser paints.
function fit(module) {
  const pixelRatio = (window.devicePixelRatio || 1) * hostScale;
  const wide = canvas.clientWidth, tall = canvas.clientHeight;
  if (!wide || !tall) return;
  shownSize = [wide, tall];
  fittedRatio = devicePixelRatio;
  canvas.width = Math.max(Math.round(wide * pixelRatio), 1);
  canvas.height = Math.max(Math.round(tall * pixelRatio), 1);
  const windowSize = hasLayout('drawn') ? shownSize : [document.body.clientWidth, innerHeight];
  module._resize_surface(wide, tall, canvas.width, canvas.height, ...windowSize);
}

// A window that moves to another screen may keep its size in CSS pixels, and so is not resized.
function watchPixelRatio(view) {
  view.matchMedia(`(resolution: ${view.devicePixelRatio}dppx)`).addEventListener('change', () => {
    watchPixelRatio(view);
    wake();
  }, {once: true});
}

// ---- Drawing with a GPU ----

// In each frame, ImGui's renderer queries the state of the context in order to restore it, and some
// queries wait for the GPU. Since the state is always restored, the first answers remain valid.
for (const query of webgl ? ['getParameter', 'isEnabled'] : []) {
  const ask = webgl[query].bind(webgl);
  const answers = new Map();
  webgl[query] = name => (answers.has(name) ? answers : answers.set(name, ask(name))).get(name);
}

canvas.addEventListener('webglcontextlost', () => {
  fatal('The browser lost its graphics context. Your work is saved; please reload the page.',
        '浏览器的图形上下文已丢失。进度已保存，请刷新页面。');
});

// ---- Drawing without a GPU ----

// Shows the program's images on a canvas.
class PixelCanvas {
  constructor(element) {
    // `willReadFrequently` keeps the canvas in main memory, and away from an emulated GPU.
    this.context = element.getContext('2d', {alpha: false, willReadFrequently: true});
    this.image = null;  // A copy of the program's image, in the canvas's pixel format.
    // A restored canvas is blank.
    element.addEventListener('contextrestored', () => {
      if (this.image) this.context.putImageData(this.image, 0, 0);
    });
  }

  // Updates the canvas from `pixels`, an image of 0xRRGGBB values. `damage` has the left, top, right
  // and bottom of each rectangle that has changed, from top to bottom.
  show(pixels, width, height, damage) {
    if (this.image?.width !== width || this.image.height !== height) {
      this.image = new ImageData(width, height);
    }
    const converted = new Int32Array(this.image.data.buffer);
    let minX = width, maxX = 0;
    for (let i = 0; i < damage.length; i += 4) {
      const left = damage[i], right = damage[i + 2];
      for (let y = damage[i + 1]; y < damage[i + 3]; ++y) {
        for (let at = y * width + left, end = y * width + right; at < end; ++at) {
          const rgb = pixels[at];
          converted[at] = 0xFF000000 | (rgb & 0xFF) << 16 | rgb & 0xFF00 | rgb >> 16;
        }
      }
      minX = Math.min(minX, left);
      maxX = Math.max(maxX, right);
    }
    if (damage.length) {
      const minY = damage[1], maxY = damage.at(-1);
      this.context.putImageData(this.image, 0, 0, minX, minY, maxX - minX, maxY - minY);
    } else if (recorder?.state === 'recording') {
      // A recording gets a frame only when the canvas is drawn on.
      this.context.putImageData(this.image, 0, 0, 0, 0, 1, 1);
    }
  }
}

const pixelCanvas = webgl ? null : new PixelCanvas(canvas);

// ---- Glyphs that the embedded fonts lack (browser_glyphs.cpp) ----

const kFallbackFonts = '"Noto Sans CJK SC", "PingFang SC", "Microsoft YaHei", sans-serif';
const glyphCanvas = Object.assign(document.createElement('canvas'), {lang: 'zh-CN'});
const glyphContext = glyphCanvas.getContext('2d', {willReadFrequently: true});
let letter;  // The glyph that was measured last.

function measureLetter(code, weight, size) {
  if (glyphCanvas.height < 3 * size) glyphCanvas.width = glyphCanvas.height = Math.ceil(3 * size);
  glyphContext.font = `${weight} ${size}px ${kFallbackFonts}`;
  const text = String.fromCodePoint(code);
  const ink = glyphContext.measureText(text);
  const [left, right, top, bottom] = ['Left', 'Right', 'Ascent', 'Descent'].map(
      side => Math.ceil(ink[`actualBoundingBox${side}`]) + 1);
  letter = {text, left, top, wide: Math.max(left + right, 1), tall: Math.max(top + bottom, 1)};
  return [ink.width, -left, -top, letter.wide, letter.tall];
}

function paintLetter() {
  const {text, left, top, wide, tall} = letter;
  glyphContext.clearRect(0, 0, glyphCanvas.width, glyphCanvas.height);
  glyphContext.fillText(text, left, top);
  const {data} = glyphContext.getImageData(0, 0, wide, tall);
  const ink = new Uint8Array(wide * tall);
  for (let i = 0; i < ink.length; ++i) ink[i] = data[4 * i + 3];
  return ink;
}

// ---- Mouse and touch ----
//
// A tap clicks, a moving finger drags or scrolls, a long press opens the context menu, and a pinch
// zooms.

const touches = new Map();
let press = null;  // The current touch. Its `kind` is empty until the gesture is recognized.
let pinch = 0;

function button(which, down) {
  program._button(which, down);
  wake();
}

function point(event) {
  const {left, top} = canvas.getBoundingClientRect();
  program._pointer(event.clientX - left, event.clientY - top, event.pointerType === 'touch' ? 1 : 0);
  wake();
}

function resolveGesture(kind) {
  clearTimeout(press.timer);
  press.kind = kind;
  if (kind === 'drag') button(0, 1);
  if (kind === 'menu') { button(1, 1); button(1, 0); navigator.vibrate?.(10); }
}

function pinchDistance() {
  const [a, b] = [...touches.values()];
  return Math.hypot(a.clientX - b.clientX, a.clientY - b.clientY);
}

canvas.addEventListener('pointerdown', event => {
  canvas.setPointerCapture(event.pointerId);
  canvas.focus({preventScroll: true});
  if (event.pointerType !== 'touch') {
    point(event);
    return button([0, 2, 1][event.button] ?? 0, 1);
  }
  touches.set(event.pointerId, event);
  if (touches.size === 2) {
    if (press?.kind === 'drag') button(0, 0);
    if (press) clearTimeout(press.timer);
    press = null;
    pinch = pinchDistance();
    return;
  }
  point(event);
  press = {x: event.clientX, y: event.clientY, kind: ''};
  press.timer = setTimeout(() => resolveGesture('menu'), 500);
});

canvas.addEventListener('pointermove', event => {
  if (touches.has(event.pointerId)) touches.set(event.pointerId, event);
  if (touches.size === 2) {
    if (!hasLayout('drawn')) return;  // The browser zooms the whole page.
    const now = pinchDistance();
    program._zoom_by(now / pinch);
    pinch = now;
    return wake();
  }
  if (press && !press.kind) {
    if (Math.hypot(event.clientX - press.x, event.clientY - press.y) < 10) return;
    resolveGesture(!isRunning || program._can_scroll() ? 'scroll' : 'drag');
  }
  if (press?.kind === 'scroll') {
    program._scroll_by(event.clientY - press.y);
    press.y = event.clientY;
    return wake();
  }
  point(event);
});

function onPointerUp(event) {
  if (event.pointerType !== 'touch') return button([0, 2, 1][event.button] ?? 0, 0);
  touches.delete(event.pointerId);
  if (!press) return;
  clearTimeout(press.timer);
  if (!press.kind && event.type === 'pointerup') { button(0, 1); button(0, 0); }
  if (press.kind === 'drag') button(0, 0);
  press = null;
  // Draw now: a phone opens its keyboard only from within the tap's event handler.
  draw();
  draw();
}
canvas.addEventListener('pointerup', onPointerUp);
canvas.addEventListener('pointercancel', onPointerUp);
// A finger does not hover, so only its next touch shows that it has left the start page's picture.
// The click outside closes a menu there.
document.addEventListener('pointerdown', ({target, pointerType}) => {
  if (pointerType !== 'touch' || target === canvas || !hasLayout('start')) return;
  if (document.activeElement !== canvas) return;
  program._pointer(-1, -1, 1);
  button(0, 1);
  button(0, 0);
});
// The pointer has moved on to the HTML beside the canvas.
canvas.addEventListener('pointerleave', ({pointerType}) => {
  if (pointerType !== 'mouse' || hasLayout('drawn')) return;
  program._pointer(-1, -1, 0);
  wake();
});
canvas.addEventListener('contextmenu', event => event.preventDefault());
canvas.addEventListener('wheel', event => {
  // When embedded, the wheel scrolls the host page until the canvas has the focus.
  if (!hasLayout('drawn') || (embedded && document.activeElement !== canvas)) return;
  event.preventDefault();
  // Firefox reports pixels, like other browsers, only if `deltaMode` is read after the deltas.
  const {deltaX, deltaY, deltaMode} = event;
  const inStep = [100, 3, 1][deltaMode];  // Pixels, lines, pages.
  program._wheel(-deltaX / inStep, -deltaY / inStep);
  wake();
}, {passive: false});

// ---- Keys and text ----

function call(name, ...values) {
  return program.ccall(
      name, 'number', values.map(value => typeof value === 'string' ? 'string' : 'number'), values);
}
const mac = /Mac|iP/.test(navigator.platform);

// Input methods work only with text fields, so a hidden one has the focus during text entry.
function updateTextFocus() {
  if (program._wants_text()) placeTextInput();
  if (!document.hasFocus()) return;
  const wanted = program._wants_text() ? textInput : canvas;
  const now = document.activeElement;
  if (now !== wanted && (now === textInput || (wanted === textInput && !now.matches('input'))))
    wanted.focus({preventScroll: true});
}

// Moves the text field to the caret, so that composed text and candidates appear there.
function placeTextInput() {
  const [x, y, tall] = [0, 1, 2].map(which => program._caret(which));
  const {left, top} = canvas.getBoundingClientRect();
  textInput.style.width = '1px';
  const wide = Math.min(textInput.scrollWidth + 2, canvas.clientWidth);
  Object.assign(textInput.style, {
    width: `${wide}px`,
    left: `${left + Math.min(x, canvas.clientWidth - wide)}px`,
    top: `${top + y + (tall - textInput.offsetHeight) / 2}px`
  });
}

// Leaves function keys and Ctrl or Alt combinations to the browser, unless the program uses them.
function isBrowserShortcut(event) {
  if (event.metaKey && !mac) return true;
  if (!(held & 5) && !/^F\d/.test(event.key)) return false;
  if (/^(Control|Alt|Shift|Meta)$/.test(event.key) || event.getModifierState('AltGraph'))
    return false;
  const edits = /^([acvxyz]|Arrow.*|Home|End|Backspace|Delete|Enter)$/i;
  if (program._wants_text() && (held & 1 ? edits.test(event.key) : mac)) return false;
  return !call('is_shortcut', event.key, event.code, held);
}

// The `key` with which each `code` went down. A modifier may change it before the release, as from
// "+" to "1" on a Swiss keyboard.
const pressedKeys = new Map();
let held = 0;  // The modifiers of the latest key event: Ctrl or Cmd (1), Shift (2) and Alt (4).

// A Mac's browser sends no keyup while Cmd is down (https://github.com/ocornut/imgui/issues/7732).
function releaseKeys() {
  for (const [code, name] of pressedKeys) call('key', name, code, 0, 0, held);
  pressedKeys.clear();
  wake();
}

function key(event) {
  if (event.isComposing || event.keyCode === 229) return;
  const down = event.type === 'keydown';
  const isCharacter = [...event.key].length === 1;
  // Windows may report AltGr, which types brackets on a German keyboard, as Ctrl and Alt.
  const usesAltGr = isCharacter && !mac && event.getModifierState('AltGraph');
  const ctrl = (event.ctrlKey || (mac && event.metaKey)) && !usesAltGr;
  const alt = event.altKey && !usesAltGr;
  held = (ctrl ? 1 : 0) | (event.shiftKey ? 2 : 0) | (alt ? 4 : 0);
  if (mac && event.metaKey) {
    releaseKeys();
    setTimeout(releaseKeys);  // After the event "paste", which may follow.
  }
  if (down && hosted && isForHost(event)) {
    event.preventDefault();
    const {key, code, keyCode, shiftKey} = event;
    return tellParent({key: {key, code, keyCode, shiftKey}});
  }
  if (down && isBrowserShortcut(event)) return;
  // After that release, a repeat would be another press, and would close what the first has opened.
  if (event.repeat && mac && event.metaKey) return event.preventDefault();
  const name = (!down || event.repeat) && pressedKeys.get(event.code) || event.key;
  down ? pressedKeys.set(event.code, name) : pressedKeys.delete(event.code);
  const text = call('key', name, event.code, down ? 1 : 0, event.repeat ? 1 : 0, held);
  wake();
  if (!down) return;
  if (isTab(event) && isRunning && !program._takes_tab(event.shiftKey ? 1 : 0)) {
    // After the program's last control, the browser moves the focus on, and gets the key's release.
    return void call('key', event.key, event.code, 0, 0, 0);
  }
  const sign = isCharacter && !ctrl;
  if (text && sign) return textInput.focus({preventScroll: true});  // It receives the character.
  const pastes = ctrl && event.key.toLowerCase() === 'v';
  if (!pastes) event.preventDefault();
  if (sign && !alt) call('text', event.key);
}
document.addEventListener('keydown', event => {
  const isOnCanvas = event.target === textInput || (event.target === canvas && hasLayout('drawn'));
  // The text view comes before the canvas.
  if (isOnCanvas && isTab(event) && event.shiftKey && program._lacks_focus()) return;
  if (isOnCanvas || !isForHtml(event)) key(event);
});
document.addEventListener('keyup', key);
textInput.addEventListener('input', event => {
  if (event.isComposing) return placeTextInput();
  if (textInput.value) call('text', textInput.value);
  textInput.value = '';
  wake();
});
textInput.addEventListener('compositionstart', () => textInput.classList.add('composing'));
textInput.addEventListener('compositionend', () => {
  textInput.classList.remove('composing');
  call('text', textInput.value);
  textInput.value = '';
  wake();
});
// Returns whether the state editor takes `text` as a table.
function paste(text, isRequested) {
  pass(program, 'clipboard', text);
  wake();
  return program._pasted(isRequested ? 1 : 0);
}
document.addEventListener('paste', event => {
  // A field would join the lines of a table.
  if (paste(event.clipboardData.getData('text/plain'), false)) event.preventDefault();
});
// The browser may ask the user first, and has no Clipboard API over plain HTTP.
async function requestPaste() {
  paste(await navigator.clipboard?.readText?.().catch(() => ''), true);
}
window.addEventListener('blur', () => { program._focus(0); wake(); });
window.addEventListener('focus', () => { program._focus(1); wake(); });

// Returns whether the browser's Copy command took `text`. Selecting the text is not enough: behind a
// modal dialog the selection is empty, and the command still reports success.
function copyByCommand(text) {
  let isTaken = false;
  const supply = event => {
    event.clipboardData.setData('text/plain', text);
    event.preventDefault();
    isTaken = true;
  };
  document.addEventListener('copy', supply);
  const isAllowed = document.execCommand('copy');
  document.removeEventListener('copy', supply);
  return isAllowed && isTaken;
}

async function copy(text) {
  try {
    return await navigator.clipboard.writeText(text);
  } catch {
    // The Clipboard API is unavailable over plain HTTP. Fall back to the Copy command.
  }
  notify('The browser blocked access to the clipboard. Please copy the text from here:',
         '浏览器禁止访问剪贴板。请从这里手动复制：', text);
  const focused = document.activeElement;
  focused.blur();  // Otherwise Firefox copies the selection of a focused text field.
  getSelection().selectAllChildren(aside.querySelector('output'));
  if (copyByCommand(text)) {
    aside.hidden = true;
    getSelection().removeAllRanges();
    return focused.focus({preventScroll: true});
  }
  await null;  // Wait for the end of the frame that shows "copied".
  program._copy_failed();
  wake();
}

const pngOfCanvas = source => new Promise(resolve => source.toBlob(resolve));

async function pngOfSvg(svg, pixels) {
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
  return pngOfCanvas(paper);
}

// Downloads the image that `png` promises or, if `path` is empty, copies it.
async function deliverPng(path, png) {
  if (path) return download(path.split('/').pop(), await png);
  try {
    // The user's gesture may have expired by the time the image is ready, so pass the promise.
    await navigator.clipboard.write([new ClipboardItem({'image/png': png})]);
  } catch {
    await null;  // Wait for the end of the frame that shows "copied".
    program._copy_image_failed();
    wake();
  }
}

// A tap on the canvas may open an HTML dialog under the finger. The browser would send its click
// to that dialog.
canvas.addEventListener('touchend', event => event.cancelable && event.preventDefault());

// ---- The progress that all tabs share ----
//
// It is in localStorage, because a write there is complete before the page can be reloaded. Two
// tabs may still write at once. Each then hears of the other's write, and merges again.

const kProgressKey = 'raftarium course progress';
// The second key has format 1, and is only read. A tab of that release may still be open, and would
// replace any other format there.
const kProgressKeys = [kProgressKey, 'raftarium progress'];
const kAskedToPersistKey = 'raftarium asked to persist';

// If the browser refuses, the tab still saves its own progress with its files.
function tryStorage(use) {
  try {
    return embedded ? null : use(localStorage);
  } catch {
    return null;
  }
}
const storedText = key => tryStorage(storage => storage.getItem(key)) ?? '';

function copySharedProgress(FS) {
  kProgressKeys.forEach((key, i) => FS.writeFile(`/tmp/shared-progress-${i}.json`, storedText(key)));
}

// A browser may delete a site's storage when its disk is full, or the site is not used for some
// weeks. Firefox shows a prompt, so this asks once, when the student has something to lose.
function askToPersist(storage) {
  if (storage.getItem(kAskedToPersistKey) || !program._has_finished_lesson()) return;
  storage.setItem(kAskedToPersistKey, 'yes');
  navigator.storage?.persist?.().catch(() => {});
}

function shareProgress() {
  copySharedProgress(program.FS);
  const merged = read('merge_progress');
  if (merged && merged !== storedText(kProgressKey)) tryStorage(storage => storage.setItem(kProgressKey, merged));
  tryStorage(askToPersist);
  wake();
}
window.addEventListener('storage', ({key}) => kProgressKeys.includes(key) && isRunning && shareProgress());

// ---- Persistent storage ----

const kHome = '/home/user';
let store = null;  // Null if nothing is persisted, as in an embedded page.
const changedPaths = new Set();  // Not yet passed to `store`.
let mirrorFile = null;  // Passes a stored file to the program, once that has a file system.
let storageFails = false;  // The program shows this on every screen.

function setStorageFails(fails) {
  if (fails === storageFails) return;
  storageFails = fails;
  if (isRunning) wake();
}

function reportStorageFailure() {
  if (storageFails) return;
  setStorageFails(true);
  notify("The browser's storage is not responding, so new work will not be saved. Earlier work " +
             'is unaffected; try opening a new tab.',
         '浏览器存储没有响应，新的进度不会保存。之前保存的内容不受影响，可以打开新标签页再试。');
}

// Gives the program the stored files, and from now on follows its changes and those of other tabs.
function mirrorFiles(FS) {
  const {rename, unlink} = FS;
  mirrorFile = (path, contents) => {
    FS.mkdirTree(path.replace(/[^/]*$/, ''));
    if (contents) FS.writeFile(path, contents);
    else if (FS.analyzePath(path).exists) unlink(path);
  };
  for (const [path, contents] of store?.files ?? []) mirrorFile(path, contents);
  const note = path => path.startsWith(kHome) && changedPaths.add(path);
  // The program saves a file by renaming a temporary one.
  FS.rename = (from, to) => { rename(from, to); note(to); };
  FS.unlink = path => { unlink(path); note(path); };
}

function persistFiles() {
  if (changedPaths.size === 0 || !store) return;
  const paths = [...changedPaths];
  changedPaths.clear();
  const {FS} = program;
  const contentsOf = path => FS.analyzePath(path).exists ? FS.readFile(path) : null;
  store.write(paths, contentsOf).then(() => setStorageFails(false), () => {
    store?.close();
    reportStorageFailure();
  });
}

// Saves when the page is hidden, since it may never be shown again.
function leave() {
  if (isRunning) {
    // The progress follows an input after two frames, which may never come.
    for (let i = 0; i < 2 && drawsFrames && !canvas.hidden; ++i) program._draw_only();
    if (program._has_new_progress()) shareProgress();
    program._save_now();
    keepPoint();
  }
  persistFiles();
  store?.close();
}
document.addEventListener('visibilitychange', () => {
  // A tab that the browser has frozen has missed what the others announced.
  document.hidden ? leave() : store?.refresh().catch(() => {});
});
window.addEventListener('pagehide', leave);
// The browser words this question itself. An embedded page must not hold up the one around it.
window.addEventListener('beforeunload', event => {
  if (embedded || !isRunning) return;
  if (recorder?.state === 'recording' || program._asks_before_quit()) event.preventDefault();
});
// Reload a page restored from the back-forward cache: another visit may have saved newer data.
window.addEventListener('pageshow', event => {
  if (!event.persisted || !store) return;
  store = null;
  location.reload();
});

// ---- Downloads and opened files ----

const kDownloads = '/Downloads';

function deliverDownloads() {
  for (const name of program.FS.readdir(kDownloads)) {
    if (name.startsWith('.')) continue;
    const path = `${kDownloads}/${name}`;
    download(name, new Blob([program.FS.readFile(path)]));
    program.FS.unlink(path);
  }
}

// Opens a script or a JSON trace. They stay in memory until the next files are opened.
let opened = [];
async function openFiles(files) {
  await running;
  const all = await Promise.all(files.map(async file => {
    // An unreadable file becomes an empty one, which the program then reports.
    return new Uint8Array(await file.arrayBuffer().catch(() => 0));
  }));
  beforeInput();
  for (const path of opened) program.FS.unlink(path);
  opened = [];
  files.forEach((file, i) => {
    const name = file.name.replaceAll('/', '-');
    const prefix = opened.includes(`/tmp/${name}`) ? `${i + 1}-` : '';
    const path = `/tmp/${prefix}${name}`;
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

// ---- Screen readers and embedding pages ----

// Gives the program a text in a file, since it may be too long for the stack.
const kPassed = '/tmp/passed';
const pass = ({FS}, name, text) => FS.writeFile(`${kPassed}/${name}`, text ?? '');
const read = name => program.ccall(name, 'string', [], []);
let done = '';

function announce() {
  const news = read('take_announcements').trim();
  if (news) say(`${news}\n`);
  const now = read('last_command');
  if (embedded && (news || now !== done))
    tellParent({command: now !== done ? now : '', announcement: news});
  done = now;
}

const answer = line => JSON.parse(program.ccall('answer', 'string', ['string'], [line]));

// A request is a script command or, from a <raftarium-view>, an object that names one of
// `viewCalls`. Requests are answered in order.
//
// Only the embedding page may send them, and an embedded page never opens the user's stored files.
// A page that is not embedded does, and any site that has opened it can post messages to it.
let requests = Promise.resolve();
window.addEventListener('message', ({source, data}) => {
  if (!embedded || source !== window.parent) return;
  const request = data?.raftarium;
  const isCommand = typeof request === 'string';
  const isCall = hosted && Object.hasOwn(viewCalls, request?.call);
  if (!isRunning || !(isCommand || isCall)) return;
  requests = requests.then(async () => {
    const reply = isCommand ? {line: request, answer: answer(request)} :
                              {answer: await viewCalls[request.call](request)};
    source.postMessage({raftarium: reply}, {targetOrigin: '*'});
    if (isCommand) wake();
  }).catch(reportCrash);
});

// ---- Inside a <raftarium-view> ----

let isOnSlide = false;

// Whether the embedding page handles this key. It steps the view with a clicker's keys, and a deck
// also needs those that blank the screen or show all slides.
function isForHost({key, shiftKey}) {
  if (held & 5) return false;
  if (/^Page(Up|Down)$/.test(key)) return true;
  if (shiftKey && /^Arrow(Left|Right)$/.test(key)) return false;  // A small step.
  return isOnSlide && /^(Arrow.*|Escape|[ .b])$/.test(key) && !program._needs_keys();
}

async function openView({link, script, suspended}) {
  if (script) addDownload(program, script);
  pass(program, 'point', suspended?.point);
  pass(program, 'suspended', suspended?.state);
  call('open_view', link);
  await updateLanguage();
}

// A WebGL canvas can be read only in the task that has drawn it.
function takePicture() {
  program._draw_only();
  return canvas.toDataURL();
}

const viewCalls = {
  configure({scale, clicker}) {
    isOnSlide = clicker;
    if (scale === hostScale) return;
    hostScale = scale;
    fit(program);
    draw();
  },
  async open(request) {
    viewCalls.configure(request);
    await openView(request);
    drawsFrames = true;
    draw();
  },
  // Returns the image of a view, which does not run. `size` is in CSS pixels.
  async paint(request) {
    [canvas.style.width, canvas.style.height] = request.size.map(length => `${length}px`);
    hostScale = request.scale;
    fit(program);
    await openView(request);
    return takePicture();
  },
  // Returns whether the view had another step.
  step({forward}) {
    wake();
    return Boolean(program._step_view(forward ? 1 : 0));
  },
  save: () => ({
    suspended: {state: read('suspend_view'), point: read('resume_point')},
    picture: takePicture(),
    size: shownSize,
  }),
};

// ---- Languages ----

let translations = null;  // The Chinese catalog, or a promise of it, once requested.
let language = '';

function installTranslations(module, bytes) {
  module.ccall('load_translations', null, ['string', 'array', 'number'],
               ['zh', new Uint8Array(bytes), bytes.byteLength]);
}

async function updateLanguage() {
  const now = read('language');
  chinese = now === 'zh';
  if (now === language) return;
  root.lang = language = now;
  if (!chinese || await translations) return;
  translations = fetchTranslations();
  // Views cache their texts by language, so a frame without the catalog would leave them in English.
  // A stalled download must not freeze the app, though.
  awaitsTranslations = true;
  await Promise.race([translations, new Promise(resolve => setTimeout(resolve, 5000))]);
  awaitsTranslations = false;
  wake();
  const bytes = await translations;
  if (!bytes) {
    return notify('The Chinese translation (chinese.bin) failed to load. Please reload the page.',
                  '中文翻译（chinese.bin）加载失败。请刷新页面。');
  }
  installTranslations(program, bytes);
  wake();
}

// ---- Functions that the program calls ----

let recorder = null;
const fonts = new Map();

let isFullscreen = false;  // The state last reported to the program.
document.addEventListener('fullscreenchange', () => {
  isFullscreen = document.fullscreenElement !== null;
  program._set_fullscreen(isFullscreen ? 1 : 0);
  wake();
});

const page = {
  hasGpu: webgl !== null,
  showPixels: (onProjector, ...image) => (onProjector ? projector.pixels : pixelCanvas).show(...image),
  showProjector,
  measureLetter,
  paintLetter,
  fillScreen(number) {
    const wanted = number !== 0;
    if (wanted === isFullscreen) return;
    isFullscreen = wanted;
    const done =
        wanted ? root.requestFullscreen?.() : document.exitFullscreen();
    done?.catch(() => { program._set_fullscreen(0); isFullscreen = false; });
  },
  font(family, weight, bytes) {
    let text = '';
    for (let i = 0; i < bytes.length; i += 8192) {
      text += String.fromCharCode(...bytes.subarray(i, i + 8192));
    }
    fonts.set(family + weight, `@font-face{font-family:"${family}";font-weight:${weight};` +
                               `src:url(data:font/ttf;base64,${btoa(text)})}`);
  },
  png(path, svg, pixels) { deliverPng(path, pngOfSvg(svg, pixels)); },
  // Called right after drawing, because WebGL keeps the image only until the browser shows it.
  screenshot(path) { deliverPng(path, pngOfCanvas(canvas)); },
  requestPaste,
  chooseFile() {
    const chooser = document.createElement('input');
    chooser.type = 'file';
    chooser.multiple = true;
    chooser.onchange = () => openFiles([...chooser.files]);
    chooser.click();
  },
  cursor(name) { canvas.style.cursor = name; },
  copied: copy,
  beginRecording(indicatorText) {
    const kind = recordingKind();
    if (!kind || !canvas.captureStream) return false;
    const indicator = recordingIndicator(indicatorText);
    recorder = new MediaRecorder(canvas.captureStream(30), {mimeType: kind});
    recorder.ondataavailable = ({data, target}) => download(target.name, data);
    recorder.onstop = () => indicator.remove();
    // Without time slices, the browser has the whole file, and so can write its duration.
    recorder.start();
    return true;
  },
  recordsMp4: () => recordingKind() === 'video/mp4',
  endRecording(name) {
    recorder.name = name;
    recorder.stop();
  },
};

function recordingKind() {
  return ['video/webm;codecs=vp9', 'video/webm', 'video/mp4'].find(
      one => window.MediaRecorder?.isTypeSupported(one));
}

// Adds the button that stops a recording. It lies above the canvas, and so is not in the video.
function recordingIndicator(text) {
  const button = Object.assign(document.createElement('button'), {id: 'recording', textContent: text});
  button.onclick = () => {
    for (const down of [1, 0]) call('key', 'F9', 'F9', down, 0, 0);
    wake();
    canvas.focus({preventScroll: true});
  };
  return document.body.appendChild(button);
}

function download(name, blob) {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(blob);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60000);
}

// ---- Startup ----

// In a sandbox, even reading `navigator.serviceWorker` throws.
const offline = origin.startsWith('http') ? navigator.serviceWorker : undefined;

// Activates a version that was downloaded during the last visit, before any old code runs.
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

// Waits up to two seconds for the stored files. Files that arrive later are never overwritten.
async function awaitStore(reading) {
  store = await Promise.race([reading, pause(2000)]);
  if (store) return;
  reportStorageFailure();
  reading.then(late => {
    if (!late || late.files.size) return late?.close();
    store = late;  // There is nothing to overwrite.
    aside.hidden = true;
    storageFails = false;
    wake();
  });
}

function prepare({FS, ENV}) {
  ENV.HOME = kHome;
  ENV.LANG = navigator.language.replace('-', '_') + '.UTF-8';
  FS.mkdirTree(ENV.HOME);
  FS.mkdir(kDownloads);
  FS.chdir(kDownloads);
  FS.mkdir(kPassed);
  pass({FS}, 'sandbox', storedSandbox());
  copySharedProgress(FS);
  mirrorFiles(FS);
}

function instantiate(compiled) {
  return Raftarium({
    page,
    preRun: [prepare],
    instantiateWasm(imports, use) {
      WebAssembly.instantiate(compiled, imports).then(use, reportCrash);
    },
  });
}

function callMain(module) {
  const likes = what => matchMedia(`(prefers-${what})`).matches;
  const circumstances = (embedded ? 'embedded ' : '') + (mac ? 'mac ' : '') + (store?.hasOtherTabs ? 'other-tabs ' : '') +
                (likes('color-scheme: dark') ? 'dark ' : '') +
                (matchMedia('(pointer: coarse)').matches ? 'touch ' : '') +
                (likes('reduced-motion: reduce') ? 'still' : '');
  const base = hosted ? new URL('index.html', location).href : location.href.split('#')[0];
  module.callMain([base, circumstances]);
}

function drawFirstFrame(module) {
  // The first frame decides the layout, and thereby the size of the canvas.
  for (let i = 0; i < 2; ++i) {
    fit(module);
    if (hosted) break;
    module._draw_only();
    updateHtml(module);
  }
  splash.hidden = !canvas.hidden;
  still.remove();
  canvas.classList.remove('blank');
  if (!embedded && document.activeElement === document.body) focusPage('h1');
}

function run(module) {
  program = module;
  isRunning = true;
  // An observer must not resize what it observes, so the HTML waits for the next frame.
  new ResizeObserver(() => { fit(program); draw({keepsHtml: true}); wake(); }).observe(canvas);
  watchPixelRatio(window);
  progressBar.hidden = true;
  wake();
  resolveRunning();
  performance.mark('running');
  if (embedded) tellParent({ready: true});
  if (!embedded) offline?.register('offline.js').catch(() => {});
}

async function start(nextPart, requestedTranslations) {
  // This catalog has only the name of the Chinese language.
  const catalog = nextPart();
  const compiled = nextPart().then(WebAssembly.compile);
  await takeNewVersion();
  const reading = embedded ? null : FileStore.read((path, contents) => store && mirrorFile?.(path, contents)).catch(() => null);
  await compiled;
  if (reading) await awaitStore(reading);
  // A returning visitor has all files cached, and may have chosen another language.
  const known = store?.files.size > 0 || kProgressKeys.some(storedText);
  translations = requestedTranslations ?? (known ? fetchTranslations() : null);
  const module = await instantiate(await compiled);
  installTranslations(module, await translations ?? await catalog);
  callMain(module);
  if (!hosted) await openFirstEntry(module);
  drawFirstFrame(module);
  run(module);
}
window.addEventListener('error', ({error}) => {
  if (error instanceof WebAssembly.RuntimeError) reportCrash(error);
});
