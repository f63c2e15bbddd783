// The cases of tests/web/page.js on Reload, Back and Forward, the one sandbox, and links that fail.
// tests/screen/resume_test.cpp tests the same without a browser.
/* global answer, canvas, content, dialog, draw, entry, hasLayout, heard, inside, isOpening, openFiles,
          program, read, root, shown, slides */
'use strict';
const assert = require('assert/strict');
const {readFileSync} = require('fs');
const {until} = require('./browser.js');

// Runs in the page. Its clock stands still between frames, and input needs no driver.
function addControls() {
  let now = 0;
  performance.now = () => now += 0.01;
  window.settle = () => {
    for (let i = 0; i < 6 || (i < 999 && (hasLayout('busy') || !read('place_name'))); ++i) {
      now += 400;
      draw();
    }
  };
  window.type = (key, ctrlKey = false) => {
    const target = dialog.open ? document.activeElement : canvas;
    for (const type of ['keydown', 'keyup'])
      target.dispatchEvent(new KeyboardEvent(type, {key, ctrlKey, bubbles: true, cancelable: true}));
    window.settle();
  };
  window.choose = words => {
    window.type('k', true);
    const field = dialog.querySelector('input');
    field.value = words;
    field.dispatchEvent(new Event('input', {bubbles: true}));
    window.settle();
    field.focus();
    window.type('Enter');
  };
  window.pressButton = label => {
    const button = [...document.querySelectorAll('button')].find(one => one.textContent.startsWith(label));
    button?.click();
    window.settle();
    return Boolean(button);
  };
  // Returns which screen is shown, and where its run is. A saved run has other event numbers.
  window.look = () => {
    window.settle();
    // A student's own run begins to play by itself.
    [...content.querySelectorAll('button')].find(one => one.textContent === 'Pause')?.click();
    window.settle();
    const {now_us: time, servers, messages} = answer('state');
    const cluster = servers.map(({up, role, term, last_index: last, commit}) => [up, role, term, last, commit]);
    // Nor has it the texts of pages, so that its latest step may reach further back.
    const text = content.querySelector('.narration .texts')?.textContent ?? '';
    const isTool = !read('place_name').startsWith('screen 0');
    return {
      place: `${document.title}, ${root.classList[0]}, presented: ${hasLayout('presented')}, ` +
             (isTool ? read('address') : ''),
      moment: JSON.stringify([time, cluster, messages.length, text.replace(/(your own run).*/, '$1')]),
    };
  };
}

const kTrace = readFileSync('tests/released/8290b5bb/traces/two-leaders.jsonl', 'utf8');
const lectureOf = word => `# title: Week 7\ncluster 3\nslide "A"\nsay "${word} one."\nslide "B"\nsay "${word} two."\n`;
const lessonOf = word => `# title: Homework\n# lesson: X\ncluster 3\n${[1, 2, 3].map(n => `say "${word} ${n}."\n`).join('')}`;
// A static server sends no other header about caching, so a browser keeps such a file for weeks.
const kStaticServer = {'Last-Modified': 'Mon, 01 Jan 2024 00:00:00 GMT'};

module.exports = ({browser, deckOf, name, reload, run, site, testAll, waitForAnnouncement, waitForStart, waitForText,
                   waitInPage}) => {
  const open = async address => {
    await browser().go(address);
    await waitForStart();
    await run(() => window.settle());
  };
  async function visit(link, options = {}) {
    const {url} = await site({still: true, also: addControls, headers: kStaticServer, ...options});
    await open(url + link);
    return url;
  }
  const type = (...keys) => run(all => all.forEach(key => window.type(key)), keys);
  const choose = words => run(one => window.choose(one), words);
  const pressButton = label => waitInPage(`the button "${label}"`, one => window.pressButton(one), label);
  const look = () => run(() => window.look());
  const expectCaption = async text => {
    await waitForAnnouncement(text);
    await run(() => { heard.length = 0; });
  };
  const savedRun = () => run(() => JSON.parse(read('sandbox_point'))['saved-run']);
  async function navigate(step, ...values) {
    const before = await run(() => entry.index);
    await run(step, ...values);
    await waitInPage('another entry', index => entry.index !== index && !isOpening, before);
    await run(() => window.settle());
  }
  const follow = link => navigate(one => { location.hash = one; }, link);
  const go = delta => navigate(one => history.go(one), delta);
  const drop = (file, text) => run(async (...all) => {
    await openFiles([new File([all[1]], all[0])]);
    window.settle();
  }, file, text);
  async function expectSameAfterReload() {
    const before = await look();
    await reload();
    assert.deepEqual(await look(), before);
  }

  testAll('the tutorial and the ten-minute page hold on a second visit, after Start over', async () => {
    const url = await visit('', {size: null});
    const rows = [...readFileSync('docs/ten-minutes.md', 'utf8').matchAll(/^\| (`→.*?|\*\*(?:Write|Crash).*?) \| (.*?) \|/gm)];
    for (const again of ['?second', '?third', null]) {
      await pressButton('Open the sandbox');
      if (again !== '?second') await pressButton('Start over');
      await expectCaption('There is no leader.');
      await expectSameAfterReload();
      await expectCaption('There is no leader.');
      // Up to the second election; the later rows need menus on the canvas.
      for (const [, inputs, expected] of rows.slice(0, 11)) {
        const label = /^\*\*(.*)\*\*$/.exec(inputs)?.[1];
        await (label ? pressButton(label) : type(...Array(Number(/×(\d)/.exec(inputs)?.[1] ?? 1)).fill('ArrowRight')));
        await expectCaption(expected);
      }
      if (again) await open(url + again);
    }
  });

  testAll("a link's run survives a reload, and leaves the sandbox and its options as they were", async () => {
    await visit('#open=sandbox');
    for (const command of ['cluster 3', 'set prevote on', 'put mine 1']) await choose(command);
    await type('ArrowRight', 'f');
    await expectSameAfterReload();
    const [mine, text] = [await look(), await savedRun()];
    await follow('#do=crash+S2;300ms');
    await type('ArrowRight');
    await expectSameAfterReload();
    assert.equal(await run(() => location.hash), '#do=crash+S2;300ms');
    await go(-1);
    assert.deepEqual(await look(), mine);
    await drop('trace.jsonl', kTrace);
    await type('ArrowLeft');
    await expectSameAfterReload();
    await choose('sandbox');
    assert.equal(await savedRun(), text);
  });

  testAll('a script that is too large to keep asks to be opened again after a reload', async () => {
    await visit('');
    await drop('large.raft', `cluster 3\n# ${'x'.repeat(300_000)}\nrun 1s\n`);
    await reload();
    await waitForText('large.raft is too large to be kept');
    await drop('large.raft', lessonOf('Page'));
    await waitForText('Page 1.');
  });

  testAll('a tool keeps its input through Reload, and Back returns to it', async () => {
    await visit('#experiment=failover+servers+3');
    await choose('experiment failover loss 5%');
    assert.match(await run(() => location.hash), /loss/);
    await expectSameAfterReload();

    await choose('sandbox');
    await choose('explore S2 leads');
    await pressButton('Replay the run');
    await expectSameAfterReload();
    await go(-1);
    assert.equal(await run(() => content.querySelector('input[type=text]').value), 'S2 leads');

    await choose('scenarios');
    await pressButton('Common implementation bugs');
    const offset = await run(() => (scrollTo(0, 700), scrollY));
    assert.ok(offset > 0);
    await pressButton('Bug: not persisting votedFor');
    await go(-1);
    assert.equal(await run(() => scrollY), offset);
    await waitForText('Bug: not persisting votedFor');
  });

  testAll("a link's language and theme last in its tab, and are not saved", async () => {
    const appearance = () => run(() => (window.settle(), [read('language'), hasLayout('projector')]));
    const url = await visit('#open=exam');
    await follow('#lecture-1&lang=zh&theme=projector');
    await type('ArrowRight', 'ArrowRight');
    await reload();
    assert.deepEqual(await appearance(), ['zh', true]);
    await go(-1);
    assert.deepEqual(await appearance(), ['zh', true]);
    await follow('#no-such-scenario');
    await reload();
    assert.deepEqual(await appearance(), ['zh', true]);
    await open(`${url}?plain`);
    assert.deepEqual(await appearance(), ['en', false]);
  });

  testAll("a lecturer's file is current after a reload, in a new visit and in a view", async () => {
    const files = {'a.raft': lessonOf('Old'), 'deck.html': deckOf(['#src=a.raft'])};
    const url = await visit('#src=a.raft', {files});
    await type('PageDown');
    files['a.raft'] = lessonOf('New');
    await reload();
    await waitForText('New 2.');
    files['a.raft'] = lessonOf('Newer');
    await open(`${url}?again`);
    await pressButton('Resume: Homework');
    await waitForText('Newer 2.');
    for (const word of ['Newest', 'Final']) {
      files['a.raft'] = lessonOf(word);
      await browser().go(`${url}deck.html?${word}`);
      await waitInPage(`"${word}" in the view`, one =>
        !slides[0].hidden && inside('iframe')[0].contentDocument.body.textContent.includes(one), word);
    }
  });

  testAll('a link that fails keeps its address and says why, and a reload tries again', async () => {
    const files = {'wrong.raft': 'cluster 3\nsya "Typo"\n', 'hanging.raft': () => {}};
    const also = `() => { (${addControls})(); const {timeout} = AbortSignal;
        AbortSignal.timeout = after => timeout.call(AbortSignal, location.hash.includes('hanging') ? 100 : after); }`;
    const url = await visit('#src=missing.raft', {files, also});
    for (const [link, cause] of [['#src=wrong.raft', 'line 2'], ['#src=hanging.raft', 'did not answer'],
                                 ['#figure-9', 'did you mean'], ['#do=crash+S9', 'S9'],
                                 ['#src=missing.raft', 'status 404']]) {
      await follow(link);
      for (const step of [() => {}, reload]) {
        await step();
        await waitForText(cause);
        assert.deepEqual(await run(() => (window.settle(), [location.href, hasLayout('page')])), [url + link, true]);
      }
    }
    files['missing.raft'] = lessonOf('Found');
    await reload();
    await waitForText('Found 1.');
  });

  // Acts, opens things, reloads, and goes back and forward. Each return must show what was left.
  async function walk(seed) {
    let state = seed * 7919;
    const below = count => (state = state * 48271 % 2147483647) % count;
    const any = items => items[below(items.length)];
    await visit(any(['', '#open=sandbox']), {files: {'a.raft': lectureOf('Slide')}});
    const [steps, left, writes] = [[], [], []];
    let actionCount = 0;
    for (let i = 0; i < 16; ++i) {
      const [index, isLast, isSandbox, isOnRun] = await run(() => [
        entry.index, !navigation.canGoForward, read('address') === '#open=sandbox', shown.name.startsWith('screen 0')]);
      left[index] = {...await look(), actionCount};
      const kind = any(['reload', 'reload', 'back', 'back', 'forward', 'link', 'file', 'tool', 'act', 'act', 'act']);
      const context = () => `seed ${seed}: ${steps.join(', ')}`;
      if (kind === 'reload' || (kind === 'back' && index > 0) || (kind === 'forward' && !isLast)) {
        steps.push(kind);
        await (kind === 'reload' ? reload() : go(kind === 'back' ? -1 : 1));
        const [now, expected] = [await look(), left[await run(() => entry.index)]];
        // A palette has an entry that is never shown by itself.
        if (!expected) continue;
        assert.equal(now.place, expected.place, context());
        // A run may have been continued in a later entry.
        if (expected.actionCount === actionCount) assert.equal(now.moment, expected.moment, context());
        continue;
      }
      left.length = index + 1;
      if (kind === 'link') {
        steps.push(any(['#open=sandbox', '#do=crash+S2;300ms', '#first-election&at=400ms', '#src=a.raft',
                        '#lecture-1&page=5&theme=projector', '#lesson-06-consistency-check&page=4', '#figure-8']));
        if (steps.at(-1) !== await run(() => location.hash)) await follow(steps.at(-1));
      } else if (kind === 'file') {
        const [file, text] = any([['trace.jsonl', kTrace], ['week.raft', lectureOf('Own')]]);
        steps.push(file);
        await drop(file, text);
      } else if (kind === 'tool' || !isOnRun) {
        steps.push(any(['sandbox', 'sandbox', 'scenarios', 'state editor', 'change a rule', 'course']));
        await choose(steps.at(-1));
      } else {
        actionCount += 1;
        steps.push(any(['ArrowRight', 'ArrowRight', 'ArrowLeft', 'f', 'Escape', `put k${i} 1`, 'set prevote on']));
        if (isSandbox && steps.at(-1).startsWith('put')) writes.push(steps.at(-1));
        await (steps.at(-1).includes(' ') ? choose : type)(steps.at(-1));
      }
      assert.ok(!await run(() => program._has_overlay()), context());
    }
    await choose('sandbox');
    const text = await until('the sandbox', savedRun);
    for (const line of ['seed 10', ...writes]) assert.ok(text.includes(line), `${line}, seed ${seed}: ${steps}`);
  }

  if (name !== 'chromium') return;
  const firstSeed = Number(process.env.RAFTARIUM_WEB_SEED ?? 1);
  for (let seed = firstSeed; seed < firstSeed + Number(process.env.RAFTARIUM_SEEDS ?? 3); ++seed)
    testAll(`at random, Reload, Back and Forward show what was there, with seed ${seed}`, () => walk(seed));
};
