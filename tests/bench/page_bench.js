// Measures the first page load on a slow phone: 1.5 Mbit/s, 150 ms round trip, and a quarter of the
// host's CPU speed. Uses Chromium and a server without compression.
//
// Usage: node tests/bench/page_bench.js [#LINK] FOLDER...
// Each FOLDER is a built web app; they are measured alternately.
'use strict';
const {Browser, serve} = require('../web/browser.js');

const kRounds = process.env.RAFTARIUM_ROUNDS ?? 5;
const folders = process.argv.slice(2);
const link = folders[0].startsWith('#') ? folders.shift() : '';

// Injected before the page's scripts. Counts fetched bytes until the program accepts input.
function watch(language) {
  Object.defineProperty(navigator, 'language', {value: language});
  delete Navigator.prototype.serviceWorker;
  let fetched = 0;
  const {fetch} = window;
  window.fetch = async name => new Response((await fetch(name)).body.pipeThrough(
      new TransformStream({transform(bytes, to) { fetched += bytes.length; to.enqueue(bytes); }})));
  const kilobytes = () => performance.getEntries()
      .filter(one => /^(script|navigation)$/.test(one.initiatorType) && /^http/.test(one.name))
      .reduce((sum, one) => sum + one.encodedBodySize, fetched) / 1000;
  window.measured = new Promise(resolve => {
    performance.mark = name => {
      if (name === 'running') resolve([performance.now() / 1000, kilobytes()]);
    };
  });
}

async function visit(browser, folder, language) {
  const site = await serve(folder, {first: `(${watch})('${language}')`});
  await browser.go(site.url + link);
  const figures = await browser.run(() => measured);
  await browser.go('about:blank');
  site.close();
  return figures;
}

async function measure() {
  const browser = await Browser.open('chromium');
  await browser.devtools('Network.enable');
  await browser.devtools('Network.emulateNetworkConditions', {
    offline: false, latency: 150, downloadThroughput: 1.5e6 / 8, uploadThroughput: 0.75e6 / 8});
  await browser.devtools('Emulation.setDeviceMetricsOverride',
                         {width: 390, height: 750, deviceScaleFactor: 2, mobile: true});
  await browser.devtools('Emulation.setCPUThrottlingRate', {rate: 4});
  console.log(`Chromium ${browser.version}, medians of ${kRounds}`);
  for (const language of ['en-US', 'zh-CN']) {
    const visits = folders.map(() => []);
    for (let round = 0; round < kRounds; ++round) {
      for (const [i, folder] of folders.entries())
        visits[i].push(await visit(browser, folder, language));
    }
    visits.forEach((all, i) => {
      const median = column => all.map(one => one[column]).sort((a, b) => a - b)[kRounds >> 1];
      console.log(`${language} ${folders[i]}: runs after ${median(0).toFixed(2)} s, ${median(1).toFixed()} kB`);
    });
  }
  await browser.close();
}

measure();
