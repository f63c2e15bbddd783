#!/bin/bash
# Chromium 156: after an explicit commit(), an IndexedDB transaction fires `complete` while its read
# of a large value is still pending. Code that collects results on `complete` works until a record
# grows. Without commit(), or with a small value, `success` comes first.
#
# Seen with Chromium 156.0.8078.159, which must be installed, and puppeteer-core 24.10.0:
#   1000 bytes, commit: success complete(done)
#   200000 bytes, no commit: success complete(done)
#   200000 bytes, commit: complete(pending) success
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
npm install --silent --prefix . puppeteer-core@24.10.0
chromium --version
cat >read.js <<'END'
async function orderOfEvents(size, commits) {
  const open = indexedDB.open(`${size} ${commits}`);
  const bytes = new Uint8Array(size).map(() => Math.random() * 256);
  open.onupgradeneeded = () => open.result.createObjectStore('values').put(bytes, 1);
  await new Promise(resolve => open.onsuccess = resolve);
  const transaction = open.result.transaction('values');
  const request = transaction.objectStore('values').get(1);
  if (commits) transaction.commit();
  const events = [];
  await new Promise(resolve => {
    const note = event => events.push(event) === 2 && resolve();
    request.onsuccess = () => note('success');
    transaction.oncomplete = () => note(`complete(${request.readyState})`);
  });
  return `${size} bytes, ${commits ? 'commit' : 'no commit'}: ${events.join(' ')}`;
}
(async () => {
  const server = require('http').createServer((_, response) => response.end('page')).listen(0, '127.0.0.1');
  const browser = await require('puppeteer-core').launch({executablePath: process.argv[2], args: ['--no-sandbox']});
  const page = await browser.newPage();
  await page.goto(`http://127.0.0.1:${server.address().port}`);
  for (const one of [[1000, true], [200000, false], [200000, true]]) console.log(await page.evaluate(orderOfEvents, ...one));
  await browser.close();
  server.close();
})();
END
node read.js "$(command -v chromium)" | tee seen
diff seen - <<'END'
1000 bytes, commit: success complete(done)
200000 bytes, no commit: success complete(done)
200000 bytes, commit: complete(pending) success
END
