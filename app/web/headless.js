// Starts the program under Node.js, for the scripts that run it during the build.
'use strict';
const {readFileSync} = require('fs');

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

// Instantiates the WebAssembly module `compiled` and calls its `main`. `tick` is the number of
// milliseconds that pass between two reads of the clock.
async function startProgram(build, compiled, {locale, hasGpu, tick, link = '', appearance = ''}) {
  let exported;
  let now = 0;
  performance.now = () => now += tick;
  page.hasGpu = hasGpu;
  const program = await require(`${build}/raftarium.js`)({
    page,
    preRun: [({ENV}) => Object.assign(ENV, {HOME: '/home/1', LANG: `${locale}.UTF-8`})],
    instantiateWasm(imports, use) {
      WebAssembly.instantiate(compiled, imports).then(instance => {
        exported = instance.exports;
        use(instance);
      });
    },
  });
  const catalog = readFileSync(`${build}/assets/zh.mo`);
  program.ccall('load_translations', null, ['string', 'array', 'number'],
                ['zh', catalog, catalog.length]);
  program.callMain(['https://example.org/raftarium/', link, '/tmp/fetched.raft', appearance]);
  return {program, exported};
}

module.exports = {startProgram};
