// Measures the CPU time of a frame of the start page, of a second of a paused run, and of a frame
// in which a lesson plays or its scrubber is dragged, in Chromium without a GPU at 1280x720. The
// times cover all of the browser's processes. Linux only.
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
    performance.mark('running');
    if (!location.hash) (function next() { requestAnimationFrame(next); })();
    </script>`;

// Injected before the page's scripts. Counts the frames that the page itself requests.
function countFrames() {
  delete Navigator.prototype.serviceWorker;
  const request = requestAnimationFrame.bind(window);
  window.nextFrame = () => new Promise(request);
  window.frameCount = 0;
  window.requestAnimationFrame = draw => request(() => { frameCount += 1; draw(); });
}

// Opens `link` in `folder`, or the empty page if that is null. Returns the frames and the CPU
// milliseconds, both per second.
async function visit(browser, folder, link) {
  const files = folder ? {} : {'index.html': `<meta charset="utf-8">\n${kEmptyPage}`};
  const site = await serve(folder ?? '.', {files, first: `(${countFrames})()`});
  await browser.go(site.url + link);
  await until('the program', () => browser.run(() => performance.getEntriesByName('running').length));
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

// Runs in the page. Turns to the next page, and returns when that has played.
async function playPage() {
  document.querySelector('.narration .primary').click();
  for (let i = 0; i < 3; ++i) await nextFrame();
  while (document.documentElement.classList.contains('busy')) await nextFrame();
}

// Runs in the page. Drags the scrubber to its start and back, by one step in each frame.
async function dragScrubber() {
  const kFramesPerSweep = 30;
  const slider = document.querySelector('.scrubber input');
  if (!slider) return;
  slider.dispatchEvent(new PointerEvent('pointerdown', {bubbles: true}));
  for (let i = 1 - kFramesPerSweep; i <= kFramesPerSweep; ++i) {
    slider.value = slider.max * Math.abs(i) / kFramesPerSweep;
    slider.dispatchEvent(new Event('input', {bubbles: true}));
    await nextFrame();
  }
  slider.dispatchEvent(new PointerEvent('pointerup', {bubbles: true}));
}

// Plays the pages of Figure 8 up to its first question, and drags the scrubber of each. Returns the
// CPU milliseconds of a played frame and of a dragged one. The budget for their ratio is 1.5.
async function dragAgainstPlay(browser, folder) {
  const site = await serve(folder, {first: `(${countFrames})()`});
  await browser.go(`${site.url}#lesson-10-figure-8`);
  await until('the program', () => browser.run(() => performance.getEntriesByName('running').length));
  await sleep(1000 * kWarmUpSeconds);
  const costs = [playPage, dragScrubber].map(step => ({step, frames: 0, cpu: 0}));
  while (await browser.run(() => document.querySelector('.narration .primary') !== null)) {
    for (const cost of costs) {
      cost.frames -= await browser.run(() => frameCount);
      cost.cpu -= 1000 * browser.usage().seconds;
      await browser.run(cost.step);
      cost.cpu += 1000 * browser.usage().seconds;
      cost.frames += await browser.run(() => frameCount);
    }
  }
  await browser.go('about:blank');
  site.close();
  return costs.map(({frames, cpu}) => cpu / frames);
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
      const [played, dragged] = folder ? await dragAgainstPlay(browser, folder) : [];
      visits[i].push([frames, cpu / frames, ...paused, played, dragged, dragged / played]);
    }
  }
  visits.forEach((all, i) => {
    const median = (column, digits = 1) =>
        all.map(one => one[column]).sort((a, b) => a - b)[kRounds >> 1].toFixed(digits);
    console.log(`${folders[i] ?? 'empty page'}: ${median(0)} frames/s, ${median(1)} ms of CPU each; ` +
                `paused: ${median(2)} frames/s, ${median(3)} ms of CPU per second`);
    if (folders[i])
      console.log(`  a lesson: ${median(4)} ms played, ${median(5)} ms dragged, ratio ${median(6, 2)}`);
  });
  await browser.close();
}

measure([...process.argv.slice(2), null]);
