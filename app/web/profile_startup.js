// Profiles the first frames without a browser, to find the functions needed at startup.
//
// Usage: node profile_startup.js BUILD
//
// BUILD contains raftarium.js, assets/zh.mo and counting.wasm (from `wasm-split --instrument`).
// Each simulated visit writes BUILD/N.profile. A real visit that calls any other function has to
// wait for the remaining code.
'use strict';
const {readFileSync, writeFileSync} = require('fs');
const {startProgram} = require('./headless.js');

const build = process.argv[2];
const counting = new WebAssembly.Module(readFileSync(`${build}/counting.wasm`));

async function visit(locale, hasGpu, [wide, tall, pixelRatio, appearance, tick]) {
  const {program, exported} = await startProgram(build, counting, {locale, hasGpu, appearance, tick});
  // The canvas has the whole window at first, and then only a part of it.
  for (const [width, height] of [[wide, tall], [wide, tall * 0.42], [wide * 0.55, tall - 50]]) {
    program._resize_surface(width, height, width * pixelRatio, height * pixelRatio, wide, tall);
    for (let i = 0; i < 2; ++i) program._draw_only();
    for (const part of [0, 0, 5]) program._take_html(part);
  }
  // The program will not run again, so the profile can overwrite its memory.
  const {buffer} = Object.values(exported).find(one => one instanceof WebAssembly.Memory);
  return new Uint8Array(buffer, 0, exported.__write_profile(0, buffer.byteLength));
}

async function profileAll() {
  const screens = [[360, 560, 3, 'dark touch still', 50], [412, 840, 2, 'touch', 1],
                   [844, 340, 3, 'touch', 1], [820, 1100, 2, '', 1], [1280, 650, 1, '', 0.01],
                   [1280, 650, 1, 'still', 1], [1920, 1000, 2, 'dark ', 1]];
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
