// Serves a built site under a sub-path, as GitHub Pages does, and opens a lesson and the manual.
//
// Usage: node tests/platform/open_site.js FOLDER ADDRESS
//
// ADDRESS is the one that the site was built for. Only its path is used for serving.
'use strict';
const assert = require('assert/strict');
const {once} = require('events');
const {readFileSync} = require('fs');
const http = require('http');
const path = require('path');
const {Browser, until} = require('../web/browser.js');

const [folder, address] = process.argv.slice(2);
const kTypes =
    {'.css': 'text/css', '.html': 'text/html', '.js': 'text/javascript', '.svg': 'image/svg+xml'};

// Unlike `serve` of browser.js, this finds a file only at its exact path. Appends every other
// request to `missing`. Returns the site's address.
async function serveUnder(prefix, missing) {
  const server = http.createServer((request, response) => {
    const name = request.url.split('?')[0].replace(/\/$/, '/index.html');
    try {
      assert.ok(name.startsWith(prefix));
      const bytes = readFileSync(path.join(folder, name.slice(prefix.length)));
      const type = kTypes[path.extname(name)] ?? 'application/octet-stream';
      response.writeHead(200, {'Content-Type': type}).end(bytes);
    } catch {
      missing.push(name);
      response.writeHead(404).end();
    }
  });
  await once(server.unref().listen(0, '127.0.0.1'), 'listening');
  return `http://127.0.0.1:${server.address().port}${prefix}`;
}

const waitForText = (browser, text) => until(
    `"${text}"`, () => browser.run(one => document.body.innerText.includes(one), text));

async function openLesson(browser, site) {
  await browser.go(`${site}#lesson-00-why-consensus`);
  await waitForText(browser, 'Why consensus is needed');
  // The first page is also stored as HTML, so only the second shows that the program runs.
  await until('the program', () => browser.run('() => progressBar.hidden && isRunning'));
  await browser.press('PageDown');
  await until('the second page', () => browser.run(() => location.hash.endsWith('&page=2')));
}

async function openManual(browser) {
  await browser.go(await browser.run(() => document.querySelector('link[rel=help]').href));
  await waitForText(browser, 'Tutorial');
  await until('the whole manual page', () => browser.run(() => document.readyState === 'complete'));
}

async function main() {
  const sitemap = readFileSync(path.join(folder, 'sitemap.xml'), 'utf8');
  assert.ok(sitemap.includes(`${address}docs/`), `the sitemap does not list ${address}docs/`);

  const missing = [];
  const site = await serveUnder(new URL(address).pathname, missing);
  const browser = await Browser.open('chromium');
  try {
    await openLesson(browser, site);
    await openManual(browser);
  } finally {
    await browser.close();
    for (const name of missing) console.log(`Not found: ${name}`);
  }
  assert.deepEqual(missing, [], 'the site requests files that it does not have');
  console.log(`A lesson and the manual open at ${site}.`);
}

main();
