// Downloads and decompresses the program as a stream. Shows a one-line error if that fails.
'use strict';

const canvas = document.querySelector('canvas');
const splash = document.querySelector('main');
const progressBar = document.querySelector('progress');
const urlOptions = new URLSearchParams(location.hash.slice(1));
let chinese = /^zh/.test(urlOptions.get('lang') ?? navigator.language);

// Replaces the canvas with an error message. Only the first is shown, since it names the cause.
function fatal(english, inChinese) {
  if (canvas.hidden) return;
  splash.textContent = chinese ? inChinese : english;
  for (const part of document.body.children) part.hidden = part !== splash;
}

function reportMissingFile(name) {
  fatal(`The file ${name} did not come whole: load the page again, and if that does not help, ` +
            'its owner has to copy all files of the folder once more.',
        `文件 ${name} 没有完整载入：请重新载入网页；如果还不行，请网页的主人把文件夹里的文件全部重新复制一遍。`);
}

function reportBlockedByPolicy() {
  const needs = "default-src 'self' blob: data: 'wasm-unsafe-eval'; style-src 'unsafe-inline'";
  fatal("This site's Content-Security-Policy forbids Raftarium; its owner has to allow, for " +
            `this folder: ${needs}`,
        `本站的 Content-Security-Policy 不允许 Raftarium 运行；请网站的主人为这个文件夹放行：${needs}`);
}

function reportCrash(error) {
  console.error(error);
  fatal(`Raftarium has stopped (${error.message}); please load the page again.`,
        `Raftarium 停止了运行（${error.message}）；请重新载入网页。`);
}

const runScript = src => new Promise((onload, onerror) => {
  document.head.append(Object.assign(document.createElement('script'), {src, onload, onerror}));
});

// A page that is opened as a file or runs in a sandbox cannot fetch, but it can run scripts. Each
// file therefore also exists as a script, which stores its base64 contents here.
const filesAsText = {};

async function streamOf(name, asked) {
  if (location.protocol === 'file:' || origin === 'null') {
    await runScript(`${name}.js`).catch(() => reportMissingFile(`${name}.js`));
    const bytes = Uint8Array.from(atob(filesAsText[name]), letter => letter.charCodeAt(0));
    return new Response(bytes).body;
  }
  const answer = await asked || await fetch(name);
  if (!answer.ok) throw new Error(`${name}: ${answer.status}`);
  return answer.body;
}

// Resolves to the Chinese catalog in .mo format, or to null if the download fails.
const fetchTranslations = () => streamOf('chinese.bin')
    .then(bytes => new Response(bytes.pipeThrough(new DecompressionStream('gzip'))).arrayBuffer())
    .catch(() => null);

// Yields the four parts that pack.py concatenated, each as soon as it is complete.
async function* programParts() {
  try {
    const packed = await streamOf('program.bin', window.asked);
    const reader = new window['xz-decompress'].XzReadableStream(packed).getReader();
    let rest = new Uint8Array();
    const take = async length => {
      const bytes = new Uint8Array(length);
      for (let at = 0; at < length;) {
        if (!rest.length) rest = (await reader.read()).value;
        const piece = rest.subarray(0, length - at);
        bytes.set(piece, at);
        at += piece.length;
        rest = rest.subarray(piece.length);
        progressBar.value += piece.length;
      }
      return bytes.buffer;
    };
    const lengths = new Uint32Array(await take(4 * 4));
    progressBar.max = lengths.reduce((sum, length) => sum + length);
    for (const length of lengths) yield await take(length);
  } catch (error) {
    reportMissingFile('program.bin');
    throw error;
  }
}

// Returns a truthy value if the browser and the site's policy allow the program to run; otherwise
// shows an error. Also creates the WebGL context while the program downloads.
async function canRun() {
  if (!window.WebAssembly || !window.DecompressionStream) {
    return fatal('This browser is too old for Raftarium, or has WebAssembly switched off; ' +
                     'please use one of 2023 or later.',
                 '这个浏览器太旧，或者关闭了 WebAssembly；请换用 2023 年以后的浏览器。');
  }
  try {
    new WebAssembly.Module(Uint8Array.of(0, 97, 115, 109, 1, 0, 0, 0));  // An empty module.
    await runScript(URL.createObjectURL(new Blob([';'], {type: 'text/javascript'})));
  } catch {
    return reportBlockedByPolicy();
  }
  if (getComputedStyle(canvas).position !== 'fixed') return reportBlockedByPolicy();
  return canvas.getContext('webgl2', {alpha: false, depth: false, antialias: false}) ??
      fatal('Raftarium draws by WebGL 2, which is off in this browser: switch on graphics ' +
                'acceleration in its settings, or try another browser.',
            'Raftarium 用 WebGL 2 绘图，而这个浏览器没有启用它：请在设置里打开图形加速（硬件加速），或者换一个浏览器。');
}

async function load() {
  splash.textContent = 'Raftarium';
  progressBar.hidden = false;
  const translations = chinese ? fetchTranslations() : null;
  if (!await canRun()) return;
  const parts = programParts();
  const nextPart = async () => (await parts.next()).value;
  await runScript(URL.createObjectURL(new Blob([await nextPart()], {type: 'text/javascript'})));
  await start(nextPart, translations);  // Defined in page.js, which has just been loaded.
}

load().catch(reportCrash);
