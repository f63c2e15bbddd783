// Serves the web app and controls Chromium, Firefox or WebKit through WebDriver.
'use strict';
const {execSync, spawn} = require('child_process');
const {readdirSync, readFileSync} = require('fs');
const http = require('http');
const path = require('path');

// In milliseconds; long enough for a heavily loaded machine.
const kTimeout = 1000 * (process.env.RAFTARIUM_PATIENCE ?? 60);

const sleep = milliseconds => new Promise(resolve => setTimeout(resolve, milliseconds));

// Calls `poll` until it returns a truthy value, and returns that value. Throws on timeout.
async function until(what, poll) {
  let lastError = '';
  for (const end = Date.now() + kTimeout; Date.now() < end; await sleep(25)) {
    try {
      const seen = await poll();
      if (seen) return seen;
    } catch (error) {
      lastError = ` (${error.message})`;  // Expected during navigation.
    }
  }
  throw new Error(`timed out waiting for ${what}${lastError}`);
}

const listen = server => new Promise(
    resolve => server.listen(0, '127.0.0.1', () => resolve(server.address().port)));
const usedPorts = new Set();

// Serves `folder` without compression, on a new port and therefore as a new origin. `first` is a
// script that runs before the page's own. `files` overrides files of the folder: null means
// missing, and a function writes the response itself.
async function serve(folder, options = {}) {
  const {first = '', headers = {}, files = {}} = options;
  const types = {'.html': 'text/html', '.js': 'text/javascript', '.svg': 'image/svg+xml'};
  const site = {sent: new Map()};
  const server = http.createServer((request, response) => {
    const [name] = /(first\/)?[^/]*$/.exec(request.url.split('?')[0].replace(/\/$/, '/index.html'));
    try {
      let bytes = name in files ? files[name] : readFileSync(path.join(folder, name));
      if (typeof bytes === 'function') return bytes(response);
      if (first && name === 'index.html') {
        bytes =
            bytes.toString().replace(/<meta charset.*/, line => `${line}<script>${first}</script>`);
      }
      site.sent.set(name, bytes.length);
      const type = types[path.extname(name)] ?? 'application/octet-stream';
      response.writeHead(200, {'Content-Type': type, ...headers}).end(bytes);
    } catch {
      response.writeHead(404).end();
    }
  });
  const port = await listen(server.unref());
  if (usedPorts.has(port)) return serve(folder, options);
  usedPorts.add(port);
  site.url = `http://127.0.0.1:${port}/`;
  site.close = () => server.close().closeAllConnections();
  return site;
}

const where = names => execSync(`which ${names} | head -n 1`).toString().trim();

// Each browser's driver and capabilities. The host plain.test gives an insecure context.
const kBrowsers = {
  chromium: (gpu = '--use-angle=swiftshader') => ['chromedriver', {'goog:chromeOptions': {
    binary: where('chromium'), args: ['--headless', gpu, '--enable-unsafe-swiftshader',
    '--disable-gpu-compositing', '--disable-dev-shm-usage', '--disable-component-update',
    '--no-proxy-server', '--host-resolver-rules=MAP plain.test 127.0.0.1',
    ...process.getuid() === 0 ? ['--no-sandbox'] : []]}}],
  firefox: () => ['geckodriver', {'moz:firefoxOptions': {prefs: {
    'webgl.force-enabled': true, 'network.dns.localDomains': 'plain.test', 'network.proxy.type': 0,
    'security.fileuri.strict_origin_policy': true,  // The default, which the driver disables.
    'dom.security.https_first': false, 'layout.frame_rate': 20}}}],
  webkit: () => ['WebKitWebDriver', {}],
};

const kKeys = {
  Tab: '\uE004', Enter: '\uE006', Shift: '\uE008', Control: '\uE009', Alt: '\uE00A', Escape: '\uE00C',
  Space: ' ', PageUp: '\uE00E', PageDown: '\uE00F', ArrowLeft: '\uE012', ArrowRight: '\uE014',
  ArrowDown: '\uE015', End: '\uE010', Home: '\uE011', F5: '\uE035',
};

// Run the exit handlers, which kill the browsers.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));

class Browser {
  // `gpu` is the flag that selects Chromium's GPU; by default, an emulated one.
  static async open(name, gpu) {
    const [command, options] = kBrowsers[name](gpu);
    const probe = http.createServer();
    const port = await listen(probe);
    await new Promise(resolve => probe.close(resolve));
    const driver = spawn(command, [`--port=${port}`], {stdio: 'ignore', detached: true});
    driver.unref();
    const end = () => driver.exitCode ?? driver.signalCode ?? process.kill(-driver.pid, 'SIGKILL');
    process.on('exit', end);
    const browser = Object.assign(new Browser(), {end, processGroup: driver.pid});
    browser.url = `http://127.0.0.1:${port}`;
    await until(command, () => browser.send('/status'));
    const timeouts = {script: kTimeout, pageLoad: kTimeout};
    const session =
        await browser.send('/session', {capabilities: {alwaysMatch: {...options, timeouts}}});
    browser.url += `/session/${session.sessionId}`;
    browser.version = session.capabilities.browserVersion;
    if (name !== 'webkit') await browser.send('/window/rect', {width: 800, height: 800});
    return browser;
  }

  async send(what, body, method = body ? 'POST' : 'GET') {
    const request = {
      method,
      headers: {'Content-Type': 'application/json'},
      body: JSON.stringify(body),
      signal: AbortSignal.timeout(2 * kTimeout)
    };
    const {value} = await (await fetch(this.url + what, request)).json();
    if (value?.error) throw new Error(`${what}: ${value.error}: ${value.message}`);
    return value;
  }

  close() { return this.send('', undefined, 'DELETE').catch(() => {}).then(this.end); }
  script(script, ...args) { return this.send('/execute/sync', {script, args}); }
  devtools(cmd, params = {}) { return this.send('/goog/cdp/execute', {cmd, params}); }
  async picture() { return Buffer.from(await this.send('/screenshot'), 'base64'); }

  // Returns the CPU seconds and megabytes (proportional set size) of the driver and all processes
  // of the browser, including the time of those that have ended. Linux only.
  usage() {
    const ticksPerSecond = Number(execSync('getconf CLK_TCK'));
    const total = {seconds: 0, megabytes: 0};
    for (const pid of readdirSync('/proc').filter(name => /^\d+$/.test(name))) {
      try {
        const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').replace(/.*\) /, '').split(' ');
        if (Number(fields[2]) !== this.processGroup) continue;
        for (const ticks of fields.slice(11, 15)) total.seconds += ticks / ticksPerSecond;
        total.megabytes += /^Pss: +(\d+)/m.exec(readFileSync(`/proc/${pid}/smaps_rollup`))[1] / 1024;
      } catch {
        // The process has just ended.
      }
    }
    return total;
  }

  // Navigates to `url`, or reloads without one. Drivers do not always wait for it.
  async go(url) {
    await this.script('document.title = "left"');
    await (url ? this.send('/url', {url}) : this.send('/refresh', {}));
    await until(
        'the next page',
        () => this.script('return document.title !== "left" && document.readyState !== "loading"'));
  }

  // Evaluates `code` in the page's scope, which Firefox hides from the driver's scripts.
  run(code, ...values) {
    return this.script(
        'return window.eval(arguments[0])', `(${code})(...${JSON.stringify(values)})`);
  }

  // Presses a key combination such as "Shift+L".
  press(chord) {
    const keys = chord.split('+').map(key => kKeys[key] ?? key);
    const actions = [...keys.map(value => ({type: 'keyDown', value})),
                     ...keys.reverse().map(value => ({type: 'keyUp', value}))];
    return this.send('/actions', {actions: [{type: 'key', id: 'keys', actions}]});
  }

  // `pointerType`: mouse or touch.
  click(pointerType, [x, y], button = 0) {
    const actions = [{type: 'pointerMove', x, y, duration: 0}, {type: 'pointerDown', button},
                     {type: 'pointerUp', button}];
    return this.send(
        '/actions',
        {actions: [{type: 'pointer', id: pointerType, parameters: {pointerType}, actions}]});
  }
}

module.exports = {Browser, serve, until};
