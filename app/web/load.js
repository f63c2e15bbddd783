// Downloads and decompresses the program as a stream. Shows a one-line error if that fails.
'use strict';

let canvas = document.querySelector('canvas');
let webgl = null;  // The canvas's context, if a GPU draws it.
const root = document.documentElement;
const header = document.querySelector('header');
const content = document.getElementById('content');
const splash = document.getElementById('splash');
const still = document.getElementById('still');
const progressBar = document.querySelector('progress');
const urlOptions = new URLSearchParams(location.hash.slice(1));
let chinese = /^zh/.test(urlOptions.get('lang') ?? navigator.language);

// Replaces the canvas with an error message. Only the first is shown, since it names the cause.
function fatal(english, inChinese) {
  if (canvas.hidden) return;
  splash.textContent = chinese ? inChinese : english;
  document.querySelector('dialog').remove();
  for (const part of document.querySelectorAll('body > *, main > *')) part.hidden = !part.contains(splash);
  if (window.parent !== window) window.parent.postMessage({raftarium: {failed: true}}, '*');
}

function reportMissingFile(name) {
  fatal(`The file ${name} did not load completely. Reload the page. If that does not help, ` +
            "the site's owner must upload the whole folder again.",
        `文件 ${name} 未能完整加载。请刷新页面；如果问题仍然存在，请网站管理员重新上传整个文件夹。`);
}

function reportBlockedByPolicy() {
  const needs = "default-src 'self' blob: data: 'wasm-unsafe-eval'; style-src 'unsafe-inline'";
  fatal("This site's Content-Security-Policy blocks Raftarium. The site's owner must allow the " +
            `following for this folder: ${needs}`,
        `本站的 Content-Security-Policy 阻止了 Raftarium。请网站管理员为此文件夹允许以下内容：${needs}`);
}

function reportCrash(error) {
  console.error(error);
  fatal(`Raftarium has stopped (${error.message}). Please reload the page.`,
        `Raftarium 已停止运行（${error.message}）。请刷新页面。`);
}

const runScript = src => new Promise((onload, onerror) => {
  document.head.append(Object.assign(document.createElement('script'), {src, onload, onerror}));
});

// A page that is opened as a file or runs in a sandbox cannot fetch, but it can run scripts. Each
// file therefore also exists as a script, which stores its base64 contents here.
const canFetch = location.protocol !== 'file:' && origin !== 'null';
const filesAsText = {};

function streamOfBase64(text) {
  const letters = atob(text);
  const bytes = new Uint8Array(letters.length);
  for (let i = 0; i < bytes.length; ++i) bytes[i] = letters.charCodeAt(i);
  return new Response(bytes).body;
}

async function streamOf(name, asked) {
  if (!canFetch) {
    if (!filesAsText[name]) await runScript(`${name}.js`);
    return streamOfBase64(filesAsText[name]);
  }
  const answer = await asked || await fetch(name);
  if (!answer.ok) throw new Error(`${name}: ${answer.status}`);
  return answer.body;
}

// It decompresses one stream at a time; another waits until that has been read to its end.
const decompress = stream => new window['xz-decompress'].XzReadableStream(stream);

// Reverses `blank_tables` of pack.py. Each message has two entries of a length and an offset. Their
// strings follow the tables in the same order, and each ends with a zero byte.
function fillCatalogTables(buffer) {
  const bytes = new Uint8Array(buffer), view = new DataView(buffer);
  const start = view.getUint32(12, true), end = start + 16 * view.getUint32(8, true);
  for (let entry = start, offset = end; entry < end; entry += 8) {
    const length = bytes.indexOf(0, offset) - offset;
    view.setUint32(entry, length, true);
    view.setUint32(entry + 4, offset, true);
    offset += length + 1;
  }
  return buffer;
}

// Resolves to the Chinese catalog in .mo format, or to null if the download fails. The promise
// `decompressorLoaded` is needed only before the program has started.
async function fetchTranslations(decompressorLoaded) {
  try {
    const packed = await new Response(await streamOf('chinese.bin')).arrayBuffer();
    await decompressorLoaded;
    return fillCatalogTables(await new Response(decompress(new Response(packed).body)).arrayBuffer());
  } catch {
    return null;
  }
}

function showProgress(value) {
  progressBar.value = value;
  const label = still.querySelector('p');
  const text = `${progressBar.ariaLabel}… ${Math.floor(100 * progressBar.position)}%`;
  if (label.textContent !== text) label.textContent = text;
}

// The decompressor is twice as large as this script. As a file of its own, it does not delay the
// first page.
async function loadDecompressor() {
  await runScript('xz.js').catch(() => {});
  if (window['xz-decompress']) return;
  reportMissingFile('xz.js');
  throw new Error('xz.js did not load');
}

// Yields the parts that pack.py concatenated, each as soon as it is complete.
async function* programParts() {
  try {
    const packed = await streamOf('program.bin', window.asked);
    const reader = decompress(packed).getReader();
    let rest = new Uint8Array();
    const take = async length => {
      const bytes = new Uint8Array(length);
      for (let at = 0; at < length;) {
        if (!rest.length) rest = (await reader.read()).value;
        const piece = rest.subarray(0, length - at);
        bytes.set(piece, at);
        at += piece.length;
        rest = rest.subarray(piece.length);
        showProgress(progressBar.value + piece.length);
      }
      return bytes.buffer;
    };
    const [count] = new Uint32Array(await take(4));
    const lengths = new Uint32Array(await take(4 * count));
    progressBar.value = 0;
    progressBar.max = lengths.reduce((sum, length) => sum + length);
    for (const length of lengths.subarray(0, -1)) yield await take(length);
    const lastPart = await take(lengths.at(-1));
    while (!(await reader.read()).done) continue;  // See `decompress`.
    yield lastPart;
  } catch (error) {
    reportMissingFile(canFetch ? 'program.bin' : 'program.bin.js');
    throw error;
  }
}

// Returns a truthy value if the browser and the site's policy allow the program to run; otherwise
// shows an error.
async function canRun() {
  // DecompressionStream stands for the browsers of 2023.
  if (!window.WebAssembly || !window.DecompressionStream) {
    return fatal('This browser is too old for Raftarium, or WebAssembly is disabled. ' +
                     'Please use a browser from 2023 or later.',
                 '此浏览器版本过旧，或已禁用 WebAssembly。请使用 2023 年及以后发布的浏览器。');
  }
  try {
    new WebAssembly.Module(Uint8Array.of(0, 97, 115, 109, 1, 0, 0, 0));  // An empty module.
    await runScript(URL.createObjectURL(new Blob([';'], {type: 'text/javascript'})));
  } catch {
    return reportBlockedByPolicy();
  }
  // A policy may block the style sheet. In a hidden iframe, Firefox computes no style at all.
  return getComputedStyle(canvas).position !== 'static' || reportBlockedByPolicy();
}

// Returns a WebGL 2 context for the canvas, or null if no GPU would draw it. The program's own
// rasterizer is much faster than an emulated GPU.
function requestGpu() {
  const context = canvas.getContext(
      'webgl2', {alpha: false, depth: false, antialias: false, failIfMajorPerformanceCaveat: true});
  if (!context) return null;
  // Browsers do not report every emulated GPU as a performance caveat.
  const names = context.getExtension('WEBGL_debug_renderer_info');
  const renderer = context.getParameter(names?.UNMASKED_RENDERER_WEBGL ?? context.RENDERER);
  if (!/SwiftShader|llvmpipe|softpipe|Software|Basic Render/i.test(renderer)) return context;
  context.getExtension('WEBGL_lose_context')?.loseContext();
  // A canvas cannot change the kind of its context.
  const unused = canvas.cloneNode();
  canvas.replaceWith(unused);
  canvas = unused;
  return null;
}

// A large screen gets larger text. Device pixels are counted, since zooming does not change them.
function fitText() {
  const isLarge = window.parent === window && matchMedia('(pointer: fine)').matches &&
      innerWidth * devicePixelRatio >= 1800 && innerHeight * devicePixelRatio >= 850;
  root.style.setProperty('--screen', isLarge ? 1.25 : 1);
}

// The id of the built-in lesson whose beginning the URL names, or undefined.
const linkedLesson =
    /^#(lesson-[\w-]+)(&lang=(en|zh)|&theme=(light|dark|projector))*$/.exec(location.hash)?.[1];

// Shows the picture whose size is nearest to that of the canvas, until the program draws there.
async function showStillPicture(stem, sizes) {
  still.hidden = false;
  const distance = ([width, height]) => Math.hypot(width - still.clientWidth, height - still.clientHeight);
  const [size] = sizes.sort((a, b) => distance(a) - distance(b));
  const picture = Object.assign(new Image(), {alt: '', src: `${stem}.${size.join('x')}.svg`});
  await picture.decode();
  still.append(picture);
}

// Shows the page that the program will begin with, as first_pages.js has saved it. A returning
// visitor may continue elsewhere, and has the program in the cache.
async function showFirstPage() {
  const name = location.hash ? linkedLesson : 'start';
  if (!name || !canFetch || location.search === '?view' ||
      navigator.serviceWorker?.controller) return;
  const language = chinese ? 'zh' : 'en';
  // index.html asks for the start page, which saves a round trip.
  const answer = await window.askedStart || await fetch(`first/${name}.${language}.json`);
  const page = await answer.json();
  if (splash.hidden || canvas.hidden) return;
  const theme = urlOptions.get('theme') ?? (root.classList.contains('dark') ? 'dark' : 'light');
  Object.assign(root, {className: `${page.layout} ${theme}`, lang: language});
  document.title = page.title;
  header.innerHTML = page.header;
  content.innerHTML = page.content;
  for (const control of document.querySelectorAll('[data-key]')) {
    control.disabled = true;
    control.removeAttribute('href');
  }
  splash.hidden = true;
  const skipsTour = name === 'start' && matchMedia('(prefers-reduced-motion: reduce)').matches;
  await showStillPicture(`first/${name}.${language}.${theme}${skipsTour ? '-still' : ''}`, page.pictureSizes);
}

async function load() {
  splash.textContent = 'Raftarium';
  fitText();
  window.addEventListener('resize', fitText);
  showFirstPage().catch(() => {});  // The program will show the same.
  progressBar.ariaLabel = chinese ? '正在加载' : 'Loading';
  progressBar.hidden = false;
  showProgress(progressBar.value);
  if (!await canRun()) return;
  const decompressorLoaded = loadDecompressor();
  const translations = chinese ? fetchTranslations(decompressorLoaded) : null;
  webgl = requestGpu();  // While the program downloads.
  await decompressorLoaded;
  const parts = programParts();
  const nextPart = async () => (await parts.next()).value;
  await runScript(URL.createObjectURL(new Blob([await nextPart()], {type: 'text/javascript'})));
  await start(nextPart, translations);  // Defined in page.js, which has just been loaded.
}

load().catch(reportCrash);
