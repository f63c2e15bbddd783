// Measures the CPU time of a frame of the start page, and of a second of a paused run, in Chromium
// without a GPU at 1280x720. The times cover all of the browser's processes. Linux only.
//
// Usage: node tests/bench/web_frame_bench.js FOLDER...
// Each FOLDER is a built web app; they are measured alternately.
//
// The row "empty page" shows Chromium's own share: a page that requests frames and draws nothing,
// and one that does nothing.
'use strict';
const {setTimeout: sleep} = require('timers/promises');
const {Browser, serve, until} = require('../web/browser.js');

const kRounds = process.env.RAFTARIUM_ROUNDS ?? 3;
// Together less than `DemoCluster::kIdleLimit`, after which the start page pauses.
const kWarmUpSeconds = 5, kSeconds = 10;

const kEmptyPage = `<script>
    performance.mark('whole');
    if (!location.hash) (function next() { requestAnimationFrame(next); })();
    </script>`;

// Injected before the page's scripts. Counts the frames that the page itself requests.
function countFrames() {
  delete Navigator.prototype.serviceWorker;
  const request = requestAnimationFrame;
  window.frameCount = 0;
  window.requestAnimationFrame = draw => request(() => { frameCount += 1; draw(); });
}

// Opens `link` in `folder`, or the empty page if that is null. Returns the frames and the CPU
// milliseconds, both per second.
async function visit(browser, folder, link) {
  const files = folder ? {} : {'index.html': `<meta charset="utf-8">\n${kEmptyPage}`};
  const site = await serve(folder ?? '.', {files, first: `(${countFrames})()`});
  await browser.go(site.url + link);
  await until('the program', () => browser.run(() => performance.getEntriesByName('whole').length));
  await sleep(1000 * kWarmUpSeconds);
  const sample = async () =>
      [await browser.run(() => frameCount), 1000 * browser.usage().seconds, Date.now() / 1000];
  const before = await sample();
  await sleep(1000 * kSeconds);
  const [frames, cpu, seconds] = (await sample()).map((value, i) => value - before[i]);
  await browser.go('about:blank');
  site.close();
  return [frames / seconds, cpu / seconds];
}

async function measure(folders) {
  const browser = await Browser.open('chromium', '--disable-gpu');
  await browser.send('/window/rect', {width: 1280, height: 900});
  await browser.devtools('Emulation.setDeviceMetricsOverride',
                         {width: 1280, height: 720, deviceScaleFactor: 1, mobile: false});
  console.log(`Chromium ${browser.version}, medians of ${kRounds}`);
  const visits = folders.map(() => []);
  for (let round = 0; round < kRounds; ++round) {
    for (const [i, folder] of folders.entries()) {
      const [frames, cpu] = await visit(browser, folder, '');
      const paused = await visit(browser, folder, '#first-election&at=400ms');
      visits[i].push([frames, cpu / frames, ...paused]);
    }
  }
  visits.forEach((all, i) => {
    const median = column =>
        all.map(one => one[column]).sort((a, b) => a - b)[kRounds >> 1].toFixed(1);
    console.log(`${folders[i] ?? 'empty page'}: ${median(0)} frames/s, ${median(1)} ms of CPU each; ` +
                `paused: ${median(2)} frames/s, ${median(3)} ms of CPU per second`);
  });
  await browser.close();
}

measure([...process.argv.slice(2), null]);
