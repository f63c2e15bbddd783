// Starts the program under Node.js, for first_pages.js.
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
// The browser would draw the Chinese glyphs, which are one em wide.
const measureLetter = (code, weight, size) => [size, 0, 0, 1, 1];
const page = stub({hasGpu: true, measureLetter, paintLetter: () => []});
Object.assign(globalThis, {
  window: {}, WebGLRenderingContext: class {},
  document: {querySelector: () => ({getContext: () => graphics})},
});

// Instantiates the WebAssembly module `compiled` and calls its `main`.
async function startProgram(build, compiled, {locale, link, circumstances}) {
  const program = await require(`${build}/raftarium.js`)({
    page,
    preRun: [({ENV}) => Object.assign(ENV, {HOME: '/home/1', LANG: `${locale}.UTF-8`})],
    instantiateWasm(imports, use) {
      WebAssembly.instantiate(compiled, imports).then(use);
    },
  });
  const catalog = readFileSync(`${build}/assets/zh.mo`);
  program.ccall('load_translations', null, ['string', 'array', 'number'],
                ['zh', catalog, catalog.length]);
  program.callMain(['https://example.org/raftarium/', circumstances]);
  program.ccall('open_entry', null, ['string'], [link]);
  return program;
}

module.exports = {startProgram};
