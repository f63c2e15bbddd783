#!/bin/bash
# WebKitGTK 2.50.6: an IndexedDB transaction that is committed in `pagehide` is not atomic. Its
# delete takes effect and its put does not, so replacing a record loses both versions. The same
# transaction works if the page stays.
#
# Seen with Debian 12's webkit2gtk-driver 2.50.6, which must be installed, as must Xvfb:
#   staying: ["new"]
#   leaving: []
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
dpkg-query -W webkit2gtk-driver
cat >write.html <<'END'
<script>
const mode = location.search.slice(1);
const opening = indexedDB.open(mode);
opening.onupgradeneeded = () => opening.result.createObjectStore('values').put('a', 'old');
function replace() {
  const transaction = opening.result.transaction('values', 'readwrite');
  transaction.objectStore('values').put('b', 'new');
  transaction.objectStore('values').delete('old');
  transaction.commit();
  opening.result.close();
}
opening.onsuccess = () => {
  if (mode === 'leaving') addEventListener('pagehide', replace);
  else replace();
  setTimeout(() => location = `read.html?${mode}`, 2000);
};
</script>
END
cat >read.html <<'END'
<script>
const mode = location.search.slice(1);
indexedDB.open(mode).onsuccess = ({target}) => {
  const keys = target.result.transaction('values').objectStore('values').getAllKeys();
  keys.onsuccess = async () => {
    await fetch('/', {method: 'POST', body: `${mode}: ${JSON.stringify(keys.result)}`});
    if (mode === 'staying') location = 'write.html?leaving';
  };
};
</script>
END
cat >serve.py <<'END'
import glob, http.server, queue, subprocess, threading
reports = queue.Queue()

class Handler(http.server.SimpleHTTPRequestHandler):
    def do_POST(self):
        reports.put(self.rfile.read(int(self.headers["Content-Length"])).decode())
        self.send_response(204)
        self.end_headers()

    def log_message(self, *arguments):
        pass

server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
threading.Thread(target=server.serve_forever, daemon=True).start()
browser = subprocess.Popen([glob.glob("/usr/lib/*/webkit2gtk-4.*/MiniBrowser")[0],
                            f"http://127.0.0.1:{server.server_port}/write.html?staying"],
                           stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
try:
    for _ in range(2):
        print(reports.get(timeout=60))
finally:
    browser.terminate()
    browser.wait()
END
HOME=$folder xvfb-run -a python3 serve.py | tee seen
diff seen - <<'END'
staying: ["new"]
leaving: []
END
