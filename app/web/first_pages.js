// Runs the program without a browser, and saves the HTML of the start page and of each lesson's
// first page. load.js shows it while the program downloads.
//
// Usage: node first_pages.js BUILD FOLDER LESSON_ID...
'use strict';
const {readFileSync, writeFileSync} = require('fs');
const {startProgram} = require('./headless.js');

const [build, folder, ...lessons] = process.argv.slice(2);
const compiled = new WebAssembly.Module(readFileSync(`${build}/raftarium.wasm`));

async function save(name, language, locale) {
  const link = name === 'start' ? '' : `#${name}`;
  const {program} = await startProgram(build, compiled, {locale, link, tick: 100, hasGpu: true});
  program._resize_surface(400, 400, 400, 400, 400, 400);
  const parts = [];
  // A lesson may run its cluster before its first page.
  for (let frame = 0; frame < 3 || parts[1].includes('busy'); ++frame) {
    if (frame === 1000) throw new Error(`${name} does not reach its first page`);
    program._draw_only();
    for (let part = 0; part < 6; ++part) {
      const address = program._take_html(part);
      if (address) parts[part] = program.UTF8ToString(address);
    }
  }
  const [title, classes, , , header, content] = parts;
  writeFileSync(`${folder}/${name}.${language}.json`,
                JSON.stringify({title, layout: classes.split(' ')[0], header, content}));
}

async function saveAll() {
  for (const name of ['start', ...lessons]) {
    await save(name, 'en', 'en_US');
    await save(name, 'zh', 'zh_CN');
  }
}

saveAll();
