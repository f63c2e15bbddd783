// Caches the web app for offline use. A new version replaces it as a whole on the next visit.
'use strict';

const kCache = 'raftarium-@VERSION@';
const kFiles = ['./', 'load.js', 'program.bin', 'chinese.bin', 'icon.svg'];

self.addEventListener('install', event => {
  event.waitUntil(caches.open(kCache).then(cache => cache.addAll(
      kFiles.map(file => new Request(file, {cache: 'no-cache'})))));
});
self.addEventListener('message', () => self.skipWaiting());
self.addEventListener('activate', event => {
  event.waitUntil(caches.keys().then(names => Promise.all(
      names.filter(name => name.startsWith('raftarium-') && name !== kCache)
          .map(name => caches.delete(name)))));
});
self.addEventListener('fetch', event => {
  const url = new URL(event.request.url);
  url.pathname = url.pathname.replace(/\/index\.html$/, '/');
  event.respondWith(caches.open(kCache)
      .then(cache => cache.match(url, {ignoreSearch: true}))
      .then(kept => kept ?? fetch(event.request)));
});
