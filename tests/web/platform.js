// A learning platform for tests/web/page.js. Its page hosts a SCORM 1.2 package with scorm-again.
//
// It adds what was observed in Moodle: the frame's size and position, that the page contains the
// student's values and is cached, that only changed values are sent to the server, that scores are
// compared as numbers, and that a commit can be lost without an error. As in Moodle's source,
// LMSFinish commits, and completes an activity that has no status. scorm-again accepts calls that
// the standard forbids, so those are collected in `violations`.
'use strict';
const {readFileSync} = require('fs');
const {json} = require('stream/consumers');

// Runs in the platform's page. `values`, such as 'cmi.core.score.raw', are those that the server had
// when it sent the page.
function hostPackage(values) {
  // This keeps the page out of the back-forward cache.
  if (location.search !== '?bfcache') addEventListener('unload', () => {});
  const kValidValues = {
    'cmi.suspend_data': /^[ -~]{0,4096}$/,
    'cmi.core.score.raw': /^(100(\.0+)?|\d\d?(\.\d+)?)$/,
    'cmi.core.score.min': /^0$/,
    'cmi.core.score.max': /^100$/,
    'cmi.core.lesson_status': /^(completed|incomplete)$/,
    'cmi.core.exit': /^suspend$/,
  };
  const sent = {...values};
  let runtime, uncommitted;
  const beginSession = () => {
    runtime = new Scorm12API({mastery_override: false, logLevel: 5});
    runtime.loadFromFlattenedJSON(sent);
    uncommitted = {};
  };
  // The test may set `fault` to 'lose' for commits, or to the name of a function that should fail.
  // `unsent` has the changes that are on their way to the server, or null.
  Object.assign(window, {violations: [], calls: [], fault: location.hash.slice(1), unsent: null});
  const post = changes => {
    try {
      const request = new XMLHttpRequest();
      request.open('POST', 'commit', false);
      request.send(JSON.stringify(changes));
    } catch {
      // A page that is closing cannot wait. One request for all its commits keeps them in order.
      if (!unsent) {
        queueMicrotask(() => fetch('commit', {method: 'POST', body: JSON.stringify(unsent), keepalive: true})
            .finally(() => { unsent = null; }));
      }
      unsent = {...unsent, ...changes};
    }
  };
  let hasFailed = false;
  window.API = {
    LMSGetLastError: () => hasFailed ? '101' : runtime.LMSGetLastError(),
    LMSGetErrorString: code => runtime.LMSGetErrorString(code),
  };
  for (const name of ['LMSInitialize', 'LMSGetValue', 'LMSSetValue', 'LMSCommit', 'LMSFinish']) {
    API[name] = (element, value) => {
      const isInSession = calls.length > 0 && calls.at(-1) !== 'LMSFinish';
      const isOutOfOrder = isInSession === (name === 'LMSInitialize');
      if (name === 'LMSInitialize') beginSession();
      const isInvalid = name === 'LMSSetValue' &&
          !(typeof value === 'string' && kValidValues[element]?.test(value));
      if (isOutOfOrder || isInvalid) violations.push([name, element, value]);
      calls.push(name);
      hasFailed = fault === name;
      if (hasFailed) return name === 'LMSGetValue' ? '' : 'false';
      const result = runtime[name](element, value);
      if (runtime.LMSGetLastError() !== '0') violations.push([name, element, value]);
      if (name === 'LMSSetValue') {
        uncommitted[element] = element === 'cmi.core.score.raw' ? String(Number(value)) : value;
      }
      if (name === 'LMSFinish') uncommitted['cmi.core.lesson_status'] ??= sent['cmi.core.lesson_status'] ?? 'completed';
      if (name === 'LMSCommit' || name === 'LMSFinish') {
        const changes = Object.entries(uncommitted).filter(([key, text]) => sent[key] !== text);
        if (fault !== 'lose') post(Object.fromEntries(changes));
        Object.assign(sent, uncommitted);
      }
      return result;
    };
  }
}

const startScript = database => `(${hostPackage})(${JSON.stringify(database)})`;

// Returns the files that the platform serves beside the package's index.html. Commits change
// `database`. With "?popup", the page has no frame, and a click opens the package in a window.
// post.html opens the page with a POST, as Moodle does by default. With "?static", the page may be
// cached for an hour, and gets the values separately.
const platformFiles = database => ({
  'scorm12.js': readFileSync('build/third_party/web_tests/node_modules/scorm-again/dist/scorm12.min.js'),
  'home.html': '<!doctype html>The course',
  'post.html': '<!doctype html><form method="post" action="course.html"><button name="id">Enter</button></form>',
  'values.js'(response) {
    response.writeHead(200, {'Content-Type': 'text/javascript', 'Cache-Control': 'no-store'});
    response.end(startScript(database));
  },
  'course.html'(response) {
    const isStatic = response.req.url.endsWith('?static');
    const launcher = response.req.url.endsWith('?popup')
        ? `<script>onclick = () => open('index.html', 'package', 'width=900,height=666')</script>`
        : '<iframe src="index.html" style="width: 900px; height: 666px; border: 0" allowfullscreen></iframe>';
    // A link asks the server again, but Back and Forward use the browser's copy.
    response.writeHead(200, {'Content-Type': 'text/html', 'Cache-Control': `private, max-age=${isStatic ? 3600 : 0}`});
    response.end(`<!doctype html><body style="margin: 254px 0 100px"><script src="scorm12.js"></script>
        ${isStatic ? '<script src="values.js">' : `<script>${startScript(database)}`}</script>${launcher}`);
  },
  async commit(response) {
    Object.assign(database, await json(response.req));
    response.end();
  },
});

module.exports = {platformFiles};
