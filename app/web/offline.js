// Caches the web app for offline use. A new version replaces it as a whole on the next visit.
'use strict';

// Other copies of the app may be published on the same origin.
const kPrefix = `raftarium ${self.registration.scope} `;
const kCache = `${kPrefix}@VERSION@`;
const kFiles = ['./', 'load.js', 'xz.js', 'program.bin', 'chinese.bin', 'icon.svg', 'embed.js']
    .map(file => new URL(file, location).href);

self.addEventListener('install', event => {
  event.waitUntil(caches.open(kCache).then(cache => cache.addAll(
      kFiles.map(file => new Request(file, {cache: 'no-cache'})))));
});
self.addEventListener('message', () => self.skipWaiting());
self.addEventListener('activate', event => {
  event.waitUntil(caches.keys().then(names => Promise.all(
      names.filter(name => name.startsWith(kPrefix) && name !== kCache)
          .map(name => caches.delete(name)))));
});
self.addEventListener('fetch', event => {
  const {origin, pathname} = new URL(event.request.url);
  const file = origin + pathname.replace(/\/index\.html$/, '/');
  // The browser handles all other requests, such as those for documentation below this folder.
  if (!kFiles.includes(file)) return;
  event.respondWith(caches.open(kCache)
      .then(cache => cache.match(file))
      .then(kept => kept ?? fetch(event.request)));
});
