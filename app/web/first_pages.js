// Runs the program without a browser, and saves the HTML and still pictures of the start page and
// of each lesson's first page. load.js shows them while the program downloads.
//
// Usage: node first_pages.js BUILD FOLDER LESSON_ID...
'use strict';
const {readFileSync, writeFileSync} = require('fs');
const {startProgram} = require('./headless.js');

const [build, folder, ...lessons] = process.argv.slice(2);
const compiled = new WebAssembly.Module(readFileSync(`${build}/raftarium.wasm`));

// The picture's layout depends on its size. These are typical windows, each with the size that
// page.css gives the canvas in either layout. load.js scales the nearest picture.
const kScreens = [
  {window: [390, 844], start: [390, 354], lesson: [390, 397]},
  {window: [820, 1100], start: [820, 462], lesson: [820, 786]},
  {window: [1280, 720], start: [704, 670], lesson: [1280, 406]},
  {window: [1920, 1080], start: [1152, 1018], lesson: [1920, 688]},
];

// The program's clock stands still, so that the pictures show the moment at which a page begins.
let now = 0;
performance.now = () => now;

// Runs the program up to its first page, and returns the HTML of that page.
function reachFirstPage(program, name) {
  const parts = [];
  // A lesson may run its cluster before its first page.
  const isBusy = () => parts[1].includes('busy');
  for (let frame = 0; frame < 3 || isBusy(); ++frame) {
    if (frame === 1000) throw new Error(`${name} does not reach its first page`);
    program._draw_only();
    for (let part = 0; part < 6; ++part) {
      const address = program._take_html(part);
      if (address) parts[part] = program.UTF8ToString(address);
    }
    if (isBusy()) now += 500;
  }
  const [title, classes, , , header, content] = parts;
  return {title, layout: classes.split(' ')[0], header, content};
}

async function save(name, language, locale) {
  const layout = name === 'start' ? 'start' : 'lesson';
  const appearances = ['light', 'dark'];
  // With reduced motion, the start page's cluster begins at the end of its tour.
  if (name === 'start') appearances.push('light-still', 'dark-still');
  else appearances.push('projector');  // Only a link selects this theme on a first visit.
  let page;
  for (const appearance of appearances) {
    const link = name === 'start' ? '' : `#${name}&theme=${appearance}`;
    for (const screen of kScreens) {
      // A new instance for each size, because after a resize the servers take time to move.
      const program = await startProgram(build, compiled, {locale, link, circumstances: appearance});
      const size = screen[layout];
      program._resize_surface(...size, ...size, ...screen.window);
      page = reachFirstPage(program, name);
      writeFileSync(`${folder}/${name}.${language}.${appearance}.${size.join('x')}.svg`,
                    program.UTF8ToString(program._draw_still_picture()));
    }
  }
  const pictureSizes = kScreens.map(screen => screen[layout]);
  writeFileSync(`${folder}/${name}.${language}.json`, JSON.stringify({...page, pictureSizes}));
}

async function saveAll() {
  for (const name of ['start', ...lessons]) {
    await save(name, 'en', 'en_US');
    await save(name, 'zh', 'zh_CN');
  }
}

saveAll();
