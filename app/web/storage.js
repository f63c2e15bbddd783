// Persists the program's files in the browser's database, which all tabs share.
//
// WebKit freezes a page that the user leaves, together with its open transactions, and the next
// visit then blocks forever. Each transaction is therefore committed immediately, and cannot read a
// file before it writes it. Instead, a write adds a record under a new key, "PATH STAMP", and deletes
// the one that this tab knew. If two tabs write at once, both records stay until `refresh` decides.
//
// When the user leaves, WebKit 2.50 also drops a transaction's puts, but commits its deletes. A record
// is therefore deleted only after its replacement has been stored. The page may be gone by then, so
// the key of a replacement is "PATH STAMP-OLD_STAMP", which lets any later `refresh` finish the job.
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

// Stamps sort by time, and fit the 64 bits of a `WorkId`.
const newStamp = () => Date.now() + String(Math.floor(Math.random() * 1e6)).padStart(6, '0');

function parseKey(key) {
  const space = key.lastIndexOf(' ');
  const [stamp, oldStamp] = key.slice(space + 1).split('-');
  return {path: key.slice(0, space), stamp, oldStamp};
}

// Returns those of `keys` whose replacement is also among them.
function replacedAmong(keys) {
  const replaced = new Set(keys.map(parseKey).map(({path, oldStamp}) => `${path} ${oldStamp}`));
  return keys.filter(key => {
    const {path, stamp} = parseKey(key);
    return replaced.has(`${path} ${stamp}`);
  });
}

// Whether `file` has all that `other` has, by the versions in their `WorkRecord`s
// (app/session/storage/work_store.h). Of two files without a record, either may stay.
function supersedes(file, other) {
  const versionsOf = ({contents}) =>
      new TextDecoder().decode(contents.subarray(0, 200)).match(/"version":(\d+),"base":(\d+)/)?.slice(1) ?? [''];
  return versionsOf(file).includes(versionsOf(other)[0]);
}

class FileStore {
  files = new Map();  // What this tab knows of the database: {key, contents} by path.
  hasOtherTabs = false;  // When this one was opened.
  #onchange;
  #database = null;
  #channel = new BroadcastChannel('raftarium files');
  #refreshed = Promise.resolve();
  #undeletedKeys = [];  // Replaced records that the database has refused to delete.
  #unwrittenPaths = new Set();  // The database lacks what the program has last written there.

  // `onchange(path, contents)` is told of each file that another tab has written, or has deleted if
  // `contents` is undefined. The promise may be rejected or never settle.
  static async read(onchange) {
    const result = new FileStore();
    result.#onchange = onchange;
    result.hasOtherTabs = await joinTabs();
    result.#channel.onmessage = () => result.refresh().catch(() => {});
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

  // Returns false if the database refuses. A closed database is closed again.
  async #delete(newKeys) {
    // A record that outlived its replacement would pass for the current one.
    const keys = [...this.#undeletedKeys.splice(0), ...newKeys];
    if (keys.length === 0) return true;
    const wasClosed = !this.#database;
    const isDeleted = await this.#transact('readwrite', store => keys.map(key => store.delete(key)))
        .then(() => true, () => false);
    if (!isDeleted) this.#undeletedKeys = [...new Set([...this.#undeletedKeys, ...keys])];
    if (wasClosed) this.close();
    return isDeleted;
  }

  close() {
    this.#database?.close();
    this.#database = null;
  }

  // Reads what other tabs have changed.
  refresh() {
    return this.#refreshed = this.#refreshed.catch(() => {}).then(() => this.#readChanges());
  }

  async #readChanges() {
    let known;
    const [allKeys] = await this.#transact('readonly', store => {
      known = new Map(this.files);
      return [store.getAllKeys()];
    });
    const replacedKeys = replacedAmong(allKeys);
    await this.#delete(replacedKeys);
    const keys = allKeys.filter(key => !replacedKeys.includes(key));
    const contentsOf = new Map([...known.values()].map(file => [file.key, file.contents]));
    const newKeys = keys.filter(key => !contentsOf.has(key));
    const read = await this.#transact('readonly', store => newKeys.map(key => store.get(key)));
    if (read.includes(undefined)) return this.#readChanges();  // It was replaced meanwhile.
    newKeys.forEach((key, i) => contentsOf.set(key, read[i]));

    const found = new Map();
    for (const key of keys) {
      const {path} = parseKey(key);
      const file = {key, contents: contentsOf.get(key)};
      if (!found.has(path)) found.set(path, file);
      else if (await this.#separate(found.get(path), file)) return this.#readChanges();
    }
    for (const path of new Set([...known.keys(), ...found.keys()])) {
      const hasNewerWrite = this.files.get(path) !== known.get(path) || this.#unwrittenPaths.has(path);
      if (hasNewerWrite || found.get(path)?.key === known.get(path)?.key) continue;
      found.has(path) ? this.files.set(path, found.get(path)) : this.files.delete(path);
      this.#onchange(path, found.get(path)?.contents);
    }
  }

  // If both have changes, the first writer keeps the path, as on the desktop. The second gets its
  // stamp as a new id, so all tabs reach the same result. Returns false if the database refuses.
  #separate(first, second) {
    if (supersedes(first, second)) return this.#delete([second.key]);
    if (supersedes(second, first)) return this.#delete([first.key]);
    const newKey = second.key.replace(/\d+\.raft (\d+)(-\d+)?$/, '$1.raft $1');
    return this.#transact('readwrite', store => [store.put(second.contents, newKey)])
        .then(() => this.#delete([second.key]), () => false);
  }

  // Stores the files at `paths`, and any whose write has failed. `read` returns the contents of one,
  // or null if it was deleted.
  async write(paths, read) {
    const changes = [...new Set([...this.#unwrittenPaths, ...paths])].map(path => [path, read(path)]);
    // Until a change is in a transaction, a refresh must not replace its file.
    for (const [path] of changes) this.#unwrittenPaths.add(path);
    let before = this.files;
    const replacedKeys = [];
    try {
      await this.#transact('readwrite', store => {
        before = new Map(this.files);
        return changes.flatMap(([path, contents]) => {
          this.#unwrittenPaths.delete(path);
          const oldKey = before.get(path)?.key;
          if (!contents) return this.files.delete(path) ? [store.delete(oldKey)] : [];
          let key = `${path} ${newStamp()}`;
          if (oldKey) {
            key += `-${parseKey(oldKey).stamp}`;
            replacedKeys.push(oldKey);
          }
          this.files.set(path, {key, contents});
          return [store.put(contents, key)];
        });
      });
    } catch (error) {
      for (const [path] of changes) {
        this.#unwrittenPaths.add(path);
        before.has(path) ? this.files.set(path, before.get(path)) : this.files.delete(path);
      }
      throw error;
    }
    await this.#delete(replacedKeys);
    this.#channel.postMessage('changed');
  }
}
