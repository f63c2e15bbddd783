// The entries of the browser's history: the address of each, and the point that shows it again.
// Shares its scope with page.js.
//
// The state of an entry has its `index` and the `key` under which sessionStorage has its point
// (app/core/workspace/resume_point.h). The state cannot hold that itself, because it can no longer
// be written once the user has pressed Back or Reload. An entry without a point opens its address.
/* global embedded, isRunning, pass, program, progressBar, read, running, tryStorage, wake */
/* exported addDownload, beforeInput, keepPoint, offsetToRestore, openFirstEntry, storedSandbox, updateEntry */
'use strict';

const keepsHistory = !embedded;
let entry = null;  // The state of the current entry.
// The `name` and the `address` that the program has given for it; null until it has been opened.
let shown = null;
let isOpening = true;  // The program still shows the previous entry.
const scrollOffsets = new Map();  // By key.
// Where the page is to be scrolled once it shows the entry that is being opened.
const offsetToRestore = () => shown ? 0 : scrollOffsets.get(entry?.key) ?? 0;

// ---- The points ----

const kEntryPrefix = 'raftarium entry ';
// The sandbox belongs to the tab, so that Back never leads to an earlier version of it.
const kSandboxKey = 'raftarium sandbox';
const inSession = use => tryStorage(() => use(sessionStorage));
const storedSandbox = () => inSession(storage => storage.getItem(kSandboxKey));

// When the storage is full, the oldest points give way.
function keepInSession(key, text) {
  if (!text) return;
  inSession(storage => {
    for (;;) {
      try {
        return storage.setItem(key, text);
      } catch (error) {
        const [oldest] = Object.keys(storage).filter(one => one.startsWith(kEntryPrefix)).sort();
        if (!oldest) throw error;
        storage.removeItem(oldest);
      }
    }
  });
}

// Call whenever the user may be about to leave the entry.
function keepPoint() {
  if (!keepsHistory) return;
  keepInSession(kSandboxKey, read('sandbox_point'));
  if (isOpening || read('place_name') !== shown?.name) return;
  keepInSession(kEntryPrefix + entry.key, read('resume_point'));
  scrollOffsets.set(entry.key, scrollY);
}

function beforeInput() {
  if (!isRunning || !keepsHistory) return;
  program._finish_input();
  updateEntry();
  keepPoint();
}
// These capture the event, and so come before the listeners that pass it to the program.
for (const type of ['keydown', 'pointerup', 'click']) addEventListener(type, beforeInput, true);

// ---- Following the program ----

let lastKey = 0;
const newKey = () => lastKey = Math.max(lastKey + 1, Date.now());

// Returns false if the browser refuses, which limits the rate of changes.
function writeEntry(method, state, address) {
  try {
    history[method](state, '', location.href.split('#')[0] + address.replace(/^#$/, ''));
    entry = state;
    return true;
  } catch {
    return false;
  }
}

function updateEntry() {
  const name = keepsHistory && !isOpening && read('place_name');
  if (!name) return;
  const address = read('address');
  const isNewPlace = name !== shown?.name;
  if (shown && isNewPlace) {
    const next = {index: entry.index + 1, key: newKey()};
    if (!writeEntry('pushState', next, address || location.hash)) return;
  } else if (address && address !== (shown?.address ?? (location.hash ? address : '#'))) {
    // The address of a link stays until the user goes on from there.
    if (!writeEntry('replaceState', entry, address)) return;
  }
  if (!shown) scrollTo(0, offsetToRestore());
  shown = {name, address};
  if (isNewPlace) keepPoint();
  // Back can close a menu only if there is an earlier entry on this page.
  if (entry.index === 0 && program._has_overlay() && navigator.userActivation?.hasBeenActive !== false)
    writeEntry('pushState', {...entry, index: 1}, location.hash);
}

// ---- Opening an entry ----

// Returns the link in the address, with a script URL that is relative to the page resolved.
function currentLink() {
  const src = new URLSearchParams(location.hash.slice(1)).get('src');
  const {href} = Object.assign(document.createElement('a'), {href: src});
  return location.hash.replace(/([#&]src=)[^&]+/, `$1${encodeURIComponent(href)}`);
}

// A static server says nothing about caching, so a browser would keep a lecturer's file for days.
// Asking whether it has changed is not enough either, since some servers compare whole seconds.
function fetchScript(url, timeout) {
  const signal = AbortSignal.timeout(timeout);  // WebKit's error does not say that it has expired.
  return fetch(url, {cache: 'no-store', signal})
      .then(async answer => ({url, status: answer.status, text: await answer.text()}))
      .catch(() => ({url, status: signal.aborted ? -1 : 0}));
}

function addDownload(module, {url, status, text}) {
  pass(module, 'download', text);
  module.ccall('add_download', null, ['string', 'number'], [url, status]);
}

async function openEntry(module) {
  // A link that was followed or typed has no state.
  const index = history.state?.index ?? (entry ? entry.index + 1 : 0);
  const opened = entry = {index, key: history.state?.key ?? newKey()};
  if (keepsHistory) writeEntry('replaceState', entry, location.hash);
  [shown, isOpening] = [null, true];
  const link = currentLink();
  pass(module, 'point', inSession(storage => storage.getItem(kEntryPrefix + entry.key)));
  const urls = module.ccall('urls_of_entry', 'string', ['string'], [link]).split('\n').filter(Boolean);
  if (urls.length > 0) {
    progressBar.hidden = false;
    // The start page needs a script only to offer it, and so does not wait as long.
    const scripts = await Promise.all(urls.map(url => fetchScript(url, link ? 10000 : 2000)));
    if (entry.key !== opened.key) return;  // The user has gone on meanwhile.
    for (const script of scripts) addDownload(module, script);
  }
  progressBar.hidden = isRunning;
  module.ccall('open_entry', null, ['string'], [link]);
  isOpening = false;
}

async function openFirstEntry(module) {
  // The program knows when the page has its contents again, and the browser does not.
  if (keepsHistory) history.scrollRestoration = 'manual';
  await openEntry(module);
}

addEventListener('popstate', async () => {
  if (!isRunning) {
    const {href} = location;
    if (!entry) return;  // The first entry is yet to be read.
    await running;
    if (location.href !== href) return;
  }
  const {state} = history;
  if (state?.key === entry.key && state.index === entry.index) return;
  if (state?.index < entry.index && !isOpening && program._has_overlay()) {
    program._close_overlay();
    if (state.key === entry.key) entry = state;
    else history.go(entry.index - state.index);
  } else {
    program._finish_input();
    keepPoint();
    await openEntry(program);
  }
  wake();
});
