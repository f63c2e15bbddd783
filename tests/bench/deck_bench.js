// Measures the CPU time and memory that Chromium needs to open a reveal.js deck with twenty
// <raftarium-view> slides, until it is idle. Linux only.
//
// Usage: node tests/bench/deck_bench.js FOLDER...
// Each FOLDER is a built web app. The first is the baseline; they are measured alternately.
//
// Both figures cover all of the browser's processes. Memory is the proportional set size. The same
// deck without views shows how much of each is Chromium's and reveal.js's own.
'use strict';
const {execFileSync} = require('child_process');
const {existsSync, readFileSync} = require('fs');
const {setTimeout: sleep} = require('timers/promises');
// The baseline can take minutes to open on a busy machine.
process.env.RAFTARIUM_PATIENCE ??= 600;
const {Browser, serve} = require('../web/browser.js');

const kRounds = process.env.RAFTARIUM_ROUNDS ?? 3;
const kPrefix = 'build/third_party/reveal';
const kReveal = `${kPrefix}/node_modules/reveal.js/dist`;
const kLinks = ['first-election', 'leader-crash', 'replication', 'figure-8', 'minority-partition']
    .flatMap(scenario => [1, 2, 3, 4].map(page => `#${scenario}&page=${page}`));

function deck(withViews) {
  const view = link => `<raftarium-view link="${link}" style="height: 540px"></raftarium-view>`;
  const slides = kLinks.map(link => `<section><h3>${link}</h3>${withViews ? view(link) : ''}</section>`);
  const styles = ['reveal.css', 'theme/white.css'].map(name => readFileSync(`${kReveal}/${name}`));
  return `<!doctype html><meta charset="utf-8"><style>${styles.join('')}</style>
      ${withViews ? '<script src="embed.js"></script>' : ''}
      <div class="reveal"><div class="slides">${slides.join('')}</div></div>
      <script src="reveal.js"></script><script>Reveal.initialize()</script>`;
}

// Samples until `loading` has settled and five seconds have passed with almost no CPU time.
async function untilIdle(browser, loading) {
  let isLoaded = false;
  loading.finally(() => { isLoaded = true; });
  const samples = [];
  do {
    await sleep(500);
    samples.push(browser.usage());
  } while (!isLoaded || samples.length <= 10 ||
           samples.at(-1).seconds - samples.at(-11).seconds > 0.1);
  return {...samples.at(-1), peak: Math.max(...samples.map(one => one.megabytes))};
}

async function open(folder, withViews) {
  const files = {'deck.html': deck(withViews), 'reveal.js': readFileSync(`${kReveal}/reveal.js`)};
  const site = await serve(folder, {files});
  const browser = await Browser.open('chromium');
  await browser.send('/window/rect', {width: 1280, height: 860});
  const before = await untilIdle(browser, browser.go('about:blank'));
  const after = await untilIdle(browser, browser.go(`${site.url}deck.html`));
  await browser.close();
  site.close();
  return {...after, seconds: after.seconds - before.seconds};
}

async function measure(folders) {
  if (!existsSync(kReveal)) {
    execFileSync('npm', ['install', '--ignore-scripts', '--prefix', kPrefix, 'reveal.js@6.0.2']);
  }
  const names = ['without views', ...folders];
  const runs = names.map(() => []);
  for (let round = 0; round < kRounds; ++round) {
    for (const [i, name] of names.entries()) runs[i].push(await open(name, i > 0));
  }
  const median = (i, key) => runs[i].map(one => one[key]).sort((a, b) => a - b)[kRounds >> 1];
  const percent = share => `${(100 * share).toFixed()}%`;
  console.log(`Medians of ${kRounds}`);
  names.forEach((name, i) => {
    console.log(name);
    for (const [key, label] of [['seconds', 'CPU seconds'], ['megabytes', 'MB when idle'],
                                ['peak', 'MB at the peak']]) {
      const [empty, baseline, own] = [0, 1, i].map(row => median(row, key));
      const shares = `: ${percent(own / baseline)} of the baseline, ` +
          `${percent((own - empty) / (baseline - empty))} of what its views add`;
      console.log(`  ${own.toFixed(1)} ${label}${i > 1 ? shares : ''}`);
    }
  });
}

if (process.argv.length < 3) {
  console.error('Usage: node tests/bench/deck_bench.js FOLDER...');
  process.exit(2);
}
measure(process.argv.slice(2));
