// Profiles the first frames without a browser, to find the functions needed at startup.
//
// Usage: node profile_startup.js BUILD
//
// BUILD has raftarium.js, assets/zh.mo, and counting.wasm by `wasm-split --instrument`; it gets a
// file N.profile for each visit. A visit that takes another path waits for the remaining code.
'use strict';
const {readFileSync, writeFileSync} = require('fs');

const build = process.argv[2];
const Raftarium = require(`${build}/raftarium.js`);
const counting = new WebAssembly.Module(readFileSync(`${build}/counting.wasm`));

// A browser that agrees to everything, and draws nothing.
const agreeing = answers => new Proxy(answers, {get: (own, name) => own[name] ?? (() => 1)});
const made = () => ({});
const graphics = agreeing({
  createShader: made, createProgram: made, createBuffer: made, createTexture: made,
  createVertexArray: made, getActiveUniform: () => ({name: '', size: 1}), getParameter: () => 4096,
  getShaderInfoLog: () => '', getProgramInfoLog: () => '', getSupportedExtensions: () => [],
  canvas: {},
});
const page = agreeing({measureLetter: () => [16, 0, 0, 16, 16], paintLetter: () => []});
Object.assign(globalThis, {
  window: {}, WebGLRenderingContext: class {},
  document: {querySelector: () => ({getContext: () => graphics})},
});

// `tick`: how many milliseconds pass between two looks at the clock.
async function visit(language, [wide, tall, dense, looks, tick]) {
  let exported;
  let now = 0;
  performance.now = () => now += tick;
  const program = await Raftarium({
    page,
    preRun: [({ENV}) => Object.assign(ENV, {HOME: '/home/1', LANG: `${language}.UTF-8`})],
    instantiateWasm(imports, use) {
      WebAssembly.instantiate(counting, imports).then(instance => {
        exported = instance.exports;
        use(instance);
      });
    },
  });
  const words = readFileSync(`${build}/assets/zh.mo`);
  program.ccall('words', null, ['string', 'array', 'number'], ['zh', words, words.length]);
  program.callMain(['https://example.org/raftarium/', '', '/tmp/fetched.raft', looks]);
  program._surface(wide, tall, wide * dense, tall * dense);
  for (let i = 0; i < 3; ++i) program._first_picture();
  // The program has done its part: its memory is free for the profile.
  const {buffer} = Object.values(exported).find(one => one instanceof WebAssembly.Memory);
  return new Uint8Array(buffer, 0, exported.__write_profile(0, buffer.byteLength));
}

async function rehearse() {
  const screens = [[360, 560, 3, 'dark still', 50], [412, 840, 2, '', 1], [844, 340, 3, '', 1],
                   [820, 1100, 2, '', 1], [1280, 650, 1, '', 0.01], [1920, 1000, 2, 'dark ', 1]];
  let count = 0;
  for (const language of ['en_US', 'zh_CN']) {
    for (const screen of screens) {
      writeFileSync(`${build}/${count++}.profile`, await visit(language, screen));
    }
  }
}

rehearse();
