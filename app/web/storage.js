// Persists the program's files in the browser's database, which all tabs share.
//
// WebKit freezes a page that the user leaves, together with its open transactions, and the next
// visit then blocks forever. Each transaction is therefore committed immediately, and cannot read a
// file before it writes it. It need not: an autosave has one writer, and the progress in the settings
// is also merged through localStorage.
// Emscripten's IDBFS is not used, because the page may be frozen before its transactions finish.
//
// When the user leaves, WebKit 2.50 also drops a transaction's puts, but commits its deletes. A file
// is therefore deleted only after those that were written with it have been stored.
'use strict';

const pause = milliseconds => new Promise(resolve => setTimeout(resolve, milliseconds));

const resultOf = request => new Promise((resolve, reject) => {
  request.onsuccess = () => resolve(request.result);
  request.onerror = () => reject(request.error);
});

// Returns whether the web app is open in another tab, and lets later tabs know of this one.
async function joinTabs() {
  if (!navigator.locks) return false;
  const others = await navigator.locks.query().then(({held}) => held, () => []);
  navigator.locks.request('raftarium', {mode: 'shared'},
                          () => new Promise(free => window.addEventListener('pagehide', free))).catch(() => {});
  return others.some(lock => lock.name === 'raftarium');
}

class FileStore {
  files = new Map();  // What this tab knows of the database: the contents by path.
  hasOtherTabs = false;  // When this one was opened.
  #onchange;
  #database = null;
  #channel = new BroadcastChannel('raftarium files');
  #refreshed = Promise.resolve();
  #unwrittenPaths = new Set();  // The database lacks what the program has last written there.

  // `onchange(path, contents)` is told of each file that another tab has written, or has deleted if
  // `contents` is undefined. The promise may be rejected or never settle.
  static async read(onchange) {
    const result = new FileStore();
    result.#onchange = onchange;
    result.hasOtherTabs = await joinTabs();
    result.#channel.onmessage = ({data: paths}) => result.refresh(paths).catch(() => {});
    await result.refresh();
    return result;
  }

  async #open() {
    const request = indexedDB.open('raftarium');
    request.onupgradeneeded = () => request.result.createObjectStore('files');
    this.#database = await resultOf(request);
  }

  // Makes the requests that `use` returns in one transaction, and returns their results.
  async #transact(mode, use) {
    if (!this.#database) await this.#open();
    const transaction = this.#database.transaction('files', mode);
    const requests = use(transaction.objectStore('files'));
    transaction.commit();
    const completed = new Promise((oncomplete, onabort) => Object.assign(transaction, {oncomplete, onabort}));
    // Chromium 156 completes a committed transaction before it has read a large value.
    const [, ...results] = await Promise.all([completed, ...requests.map(resultOf)]);
    return results;
  }

  // A database that has been closed meanwhile is closed again.
  async #delete(paths) {
    if (paths.length === 0) return;
    const wasClosed = !this.#database;
    await this.#transact('readwrite', store => paths.map(path => store.delete(path)));
    if (wasClosed) this.close();
  }

  close() {
    this.#database?.close();
    this.#database = null;
  }

  // Reads the files at `paths`, which another tab has changed, or else all of them.
  refresh(paths) {
    return this.#refreshed = this.#refreshed.catch(() => {}).then(() => this.#readFiles(paths));
  }

  async #readFiles(paths) {
    if (!paths) {
      const [storedPaths] = await this.#transact('readonly', store => [store.getAllKeys()]);
      paths = [...new Set([...storedPaths, ...this.files.keys()])];
    }
    const known = new Map(this.files);
    const stored = await this.#transact('readonly', store => paths.map(path => store.get(path)));
    paths.forEach((path, i) => {
      const hasNewerWrite = this.files.get(path) !== known.get(path) || this.#unwrittenPaths.has(path);
      if (hasNewerWrite) return;
      stored[i] ? this.files.set(path, stored[i]) : this.files.delete(path);
      this.#onchange(path, stored[i]);
    });
  }

  // Stores the files at `paths`, and any whose write has failed. `read` returns the contents of one,
  // or null if it was deleted.
  async write(paths, read) {
    const changes = [...new Set([...this.#unwrittenPaths, ...paths])].map(path => [path, read(path)]);
    for (const [path, contents] of changes) {
      this.#unwrittenPaths.add(path);
      contents ? this.files.set(path, contents) : this.files.delete(path);
    }
    await this.#transact('readwrite', store =>
        changes.flatMap(([path, contents]) => contents ? [store.put(contents, path)] : []));
    await this.#delete(changes.flatMap(([path, contents]) => contents ? [] : [path]));
    for (const [path, contents] of changes) {
      // A later write of the same file may still be on its way.
      if ((this.files.get(path) ?? null) === contents) this.#unwrittenPaths.delete(path);
    }
    this.#channel.postMessage(changes.map(([path]) => path));
  }
}
