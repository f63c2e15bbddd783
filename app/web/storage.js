// Persists the program's files in the browser's database between visits.
//
// WebKit freezes a page that the user leaves, together with its open transactions, and the next
// visit then blocks forever. Each transaction is therefore committed immediately.
'use strict';

// Returns the lowest number that no other tab has locked, so that each tab has its own session.
async function acquireTabNumber() {
  if (!navigator.locks) return 1;
  const take = number => new Promise(resolve => {
    navigator.locks.request(`raftarium-${number}`, {ifAvailable: true}, lock => {
      resolve(lock !== null);
      return new Promise(free => window.addEventListener('pagehide', free));
    }).catch(() => resolve(true));
  });
  for (let number = 1;; ++number) {
    if (await take(number)) return number;
    await pause(400);  // After a reload, the previous page may still hold the lock.
    if (await take(number)) return number;
  }
}

const pause = milliseconds => new Promise(resolve => setTimeout(resolve, milliseconds));

const resultOf = request => new Promise((resolve, reject) => {
  request.onsuccess = () => resolve(request.result);
  request.onerror = () => reject(request.error);
});

class FileStore {
  home = '/home/0';
  files = new Map();  // The database's contents: bytes by path.
  #database = null;

  // Reads this tab's files. The promise may be rejected or never settle.
  static async read() {
    const result = new FileStore();
    result.home = `/home/${await acquireTabNumber()}`;
    await result.#open();
    const store = result.#store('readonly');
    const asked = [store.getAllKeys(), store.getAll()].map(resultOf);
    store.transaction.commit();
    const [paths, files] = await Promise.all(asked);
    files.forEach(
        ({contents}, i) => contents && result.files.set(paths[i], new Uint8Array(contents)));
    return result;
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

  // Replaces the database's contents with `files`, writing only those that changed.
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
          this.files = new Map();  // Write all files next time.
          throw error;
        });
  }
}
