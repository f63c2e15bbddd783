// Persists the program's files in the browser's database between visits.
//
// WebKit freezes a page that the user leaves, together with its open transactions, and the next
// visit then blocks forever. Each transaction is therefore committed immediately.
'use strict';

// Each tab keeps a session of its own.
async function ownNumber() {
  if (!navigator.locks) return 1;
  const take = number => new Promise(resolve => {
    navigator.locks.request(`raftarium-${number}`, {ifAvailable: true}, lock => {
      resolve(lock !== null);
      return new Promise(free => window.addEventListener('pagehide', free));
    }).catch(() => resolve(true));
  });
  for (let number = 1;; ++number) {
    if (await take(number)) return number;
    await pause(400);  // A page that is loaded again has to wait until the one before it has gone.
    if (await take(number)) return number;
  }
}

const pause = milliseconds => new Promise(resolve => setTimeout(resolve, milliseconds));

const resultOf = request => new Promise((resolve, reject) => {
  request.onsuccess = () => resolve(request.result);
  request.onerror = () => reject(request.error);
});

class Kept {
  home = '/home/0';
  files = new Map();  // What the database has: the bytes, by path.
  #database = null;

  // Of this tab; it may fail, or never end.
  static async read() {
    const kept = new Kept();
    kept.home = `/home/${await ownNumber()}`;
    await kept.#open();
    const store = kept.#store('readonly');
    const asked = [store.getAllKeys(), store.getAll()].map(resultOf);
    store.transaction.commit();
    const [paths, files] = await Promise.all(asked);
    files.forEach(
        ({contents}, i) => contents && kept.files.set(paths[i], new Uint8Array(contents)));
    return kept;
  }

  async #open() {
    const request = indexedDB.open(this.home);
    request.onupgradeneeded = () => request.result.createObjectStore('FILE_DATA');
    this.#database = await resultOf(request);
  }

  #store(mode) { return this.#database.transaction('FILE_DATA', mode).objectStore('FILE_DATA'); }

  close() {
    this.#database?.close();
    this.#database = null;
  }

  // Makes the database hold these files and no others.
  async write(files) {
    if (!this.#database) await this.#open();
    const store = this.#store('readwrite');
    for (const path of this.files.keys()) {
      if (!files.has(path)) store.delete(path);
    }
    for (const [path, contents] of files) {
      if (indexedDB.cmp(contents, this.files.get(path) ?? '') !== 0) store.put({contents}, path);
    }
    this.files = files;
    store.transaction.commit();
    await new Promise(
        (oncomplete, onabort) => Object.assign(store.transaction, {oncomplete, onabort}))
        .catch(error => {
          this.files = new Map();  // The next time all are written.
          throw error;
        });
  }
}
