// A student who finishes a lesson by the roles and accessible names of its controls alone.
'use strict';
const {readFileSync} = require('fs');

// Returns the author's solution to each task of a lesson. An action becomes a pattern for the name
// of its button. Waiting becomes a `command`, which is typed, since the steps must be exact.
function solutionsOf(path) {
  const kButtons = [
    [/^crash (S\d)$/, '$1: Crash$'], [/^restart (S\d)$/, '$1: Restart$'],
    [/^timeout (S\d)$/, '$1: Force'], [/^isolate (S\d)$/, '$1: Isolate'],
    [/^heal$/, 'S.: Heal the network'], [/^heal (S\d) (S\d)$/, '$1: Heal the link to $2'],
    [/^put .* to (S\d).*/, '$1: Write'], [/^get x from (S\d).*/, '$1: Read x$'],
    [/^snapshot (S\d)$/, '$1: Take a snapshot'], [/^clock (S\d) 1.5$/, '$1: Run the clock at 1.5'],
    [/^transfer (S\d)$/, '$1: Transfer leadership'], [/^promote (S\d)$/, '$1: Promote'],
    [/^remove (S\d)$/, '$1: Remove'], [/^disk (S\d) ok$/, '$1: Let disk writes succeed'],
    [/^cut (S\d) (S\d)$/, '$1: Cut the link to $2'],
    [/^deliver \w+ (S\d) -> (S\d)$/, '.*: $1 to $2: Deliver'],
  ];
  return [...readFileSync(path, 'utf8').matchAll(/^task .*\n([^]*?)^done\b/gm)].map(([, body]) => {
    const lines = body.split('\n');
    return lines.filter(line => !/^(hint|fail|offer|expect|#|$)/.test(line)).map(line => {
      // The button may write another value than the solution does.
      if (line.startsWith('run ')) return {command: line.replace(/(answered) "put .*"/, '$1')};
      const offer = lines.find(one => one.startsWith('offer ') && one.includes(` ${line}`));
      if (offer) return {button: offer.split('"')[1]};
      const [pattern, name] = kButtons.find(([one]) => one.test(line)) ?? [];
      if (!pattern) throw new Error(`${path}: add the button for "${line}" to kButtons`);
      return {button: line.replace(pattern, name)};
    });
  });
}

// Runs in the page, and draws its frames, which is much faster than waiting for them. Picks the
// first choice of each question, and has the answer shown if that is wrong. Returns '' at the end.
function finishLesson(solutions) {
  const nameOf = control => (control.getAttribute('aria-label') ?? control.textContent).trim();
  const find = (pattern, scope = document) => [...scope.querySelectorAll('button')]
      .find(one => !one.hasAttribute('aria-disabled') && new RegExp(`^(${pattern})`).test(nameOf(one)));
  const shows = text => document.querySelector('main').textContent.includes(text);
  const press = button => { button.click(); draw(); draw(); };
  const solve = steps => {
    for (const {button: pattern, command} of steps) {
      if (!find('Show solution')) return;
      // One lesson names the servers after pupils.
      const servers = document.querySelector('table').querySelectorAll('th[scope=row]');
      const button = pattern?.replace(/S(\d)/g, (_, number) => servers[number - 1].textContent);
      if (button && !find(button)) throw new Error(`no button is named "${button}"`);
      if (button) find(button).click();
      if (command) {
        const field = [...document.querySelectorAll('input')]
            .find(one => one.labels[0]?.textContent.startsWith('Command'));
        field.value = command;
        find('Run the command').click();
      }
      draw();
      draw();
      const pause = find('Pause');
      if (pause) press(pause);
    }
  };
  for (let presses = 0; presses < 300; ++presses) {
    if (find('Next lesson|Next core lesson|Test your Raft')) return '';
    if (find('Show solution')) {
      solve(solutions.shift());
      for (let i = 0; i < 50 && find('Show solution'); ++i) advance();
      if (!shows('Task complete.')) throw new Error('the solution does not complete the task');
      continue;
    }
    const choices = document.querySelector('[role=group][aria-label=Choices]');
    const next = find('Show answer|Check answer|Continue|See the right answer|Try again|Skip.*') ??
        (choices && find('', choices));
    next ? press(next) : advance();
  }
  throw new Error('the lesson does not end');
}

module.exports = {finishLesson, solutionsOf};
