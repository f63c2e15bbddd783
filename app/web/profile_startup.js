// Profiles the first frames without a browser, to find the functions needed at startup.
//
// Usage: node profile_startup.js BUILD
//
// BUILD contains raftarium.js, assets/zh.mo and counting.wasm (from `wasm-split --instrument`).
// Each simulated visit writes BUILD/N.profile. A real visit that calls any other function has to
// wait for the remaining code.
'use strict';
const {readFileSync, writeFileSync} = require('fs');

const build = process.argv[2];
const Raftarium = require(`${build}/raftarium.js`);
const counting = new WebAssembly.Module(readFileSync(`${build}/counting.wasm`));

// Stubs for the browser: every call succeeds, and nothing is drawn.
const stub = answers => new Proxy(answers, {get: (own, name) => own[name] ?? (() => 1)});
const create = () => ({});
const graphics = stub({
  createShader: create, createProgram: create, createBuffer: create, createTexture: create,
  createVertexArray: create, getActiveUniform: () => ({name: '', size: 1}), getParameter: () => 4096,
  getShaderInfoLog: () => '', getProgramInfoLog: () => '', getSupportedExtensions: () => [],
  canvas: {},
});
const page = stub({measureLetter: () => [16, 0, 0, 16, 16], paintLetter: () => []});
Object.assign(globalThis, {
  window: {}, WebGLRenderingContext: class {},
  document: {querySelector: () => ({getContext: () => graphics})},
});

// `tick` is the number of milliseconds that pass between two reads of the clock.
async function visit(language, hasGpu, [wide, tall, pixelRatio, appearance, tick]) {
  let exported;
  let now = 0;
  performance.now = () => now += tick;
  page.hasGpu = hasGpu;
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
  const catalog = readFileSync(`${build}/assets/zh.mo`);
  program.ccall('load_translations', null, ['string', 'array', 'number'],
                ['zh', catalog, catalog.length]);
  program.callMain(['https://example.org/raftarium/', '', '/tmp/fetched.raft', appearance]);
  program._resize_surface(wide, tall, wide * pixelRatio, tall * pixelRatio);
  for (let i = 0; i < 3; ++i) program._draw_only();
  // The program will not run again, so the profile can overwrite its memory.
  const {buffer} = Object.values(exported).find(one => one instanceof WebAssembly.Memory);
  return new Uint8Array(buffer, 0, exported.__write_profile(0, buffer.byteLength));
}

async function profileAll() {
  const screens = [[360, 560, 3, 'dark still', 50], [412, 840, 2, '', 1], [844, 340, 3, '', 1],
                   [820, 1100, 2, '', 1], [1280, 650, 1, '', 0.01], [1920, 1000, 2, 'dark ', 1]];
  let count = 0;
  for (const language of ['en_US', 'zh_CN']) {
    for (const screen of screens) {
      for (const hasGpu of [true, false]) {
        writeFileSync(`${build}/${count++}.profile`, await visit(language, hasGpu, screen));
      }
    }
  }
}

profileAll();
