// Keeps a student's progress in an exported package: on a learning platform, through the SCORM 1.2
// API, or else in the browser. docs/internals/packages.md gives the reasons for each precaution.
//
// Both stores have `read()`, which returns the progress as text, and `write(report)`, which takes
// the result of the program's `take_package_report`.
'use strict';

const hashOf = text => [...text].reduce((sum, letter) => Math.imul(sum, 31) + letter.codePointAt(0) | 0, 0);

class BrowserProgress {
  // Browsers may give all local files one storage, so the key has a hash of the package's JSON.
  constructor(json) {
    this.key = `raftarium package ${hashOf(json)}`;
  }

  read() {
    try {
      return localStorage.getItem(this.key) ?? '';
    } catch {
      return '';  // The first `write` reports it.
    }
  }

  write({progress}) {
    try {
      localStorage.setItem(this.key, progress);
    } catch {
      if (this.hasFailed) return;
      this.hasFailed = true;
      notify('The browser does not let this page save your progress. Hand in each lesson before ' +
                 'you close the page.',
             '浏览器不允许此页面保存进度。请在关闭页面之前提交每节课的作业。');
    }
  }
}

// The page of a learning platform that has the SCORM API. Moodle puts the student's values into that
// page, and never asks its server again. This class decides whether they may be out of date.
class PlatformPage {
  static kIdleMillisecondsMax = 30 * 60 * 1000;

  #host;     // The window that has the API.
  #key;      // In localStorage, of the time and the hash of this browser's latest commit.
  #channel;  // Carries the same to the open tabs, in case the browser denies storage.
  #state;    // A property of `#host`, so that it survives a reload of the package alone.

  // Resolves to the page that hosts the package `json`, or to null.
  static async find(json) {
    const host = PlatformPage.#findWindow();
    if (!host) return null;
    host.raftariumPage ??= await PlatformPage.#initialState(host);
    return new PlatformPage(host, json);
  }

  // Returns the window that has the API, which is around this page or around its opener, or null.
  static #findWindow() {
    for (const start of [window, window.top.opener]) {
      for (let at = start; at; at = at.parent === at ? null : at.parent) {
        try {
          if (at.API) return at;
        } catch {
          // That window has another origin.
        }
      }
    }
    return null;
  }

  // The page's values include all commits before the time `currentAt`.
  static async #initialState(host) {
    // Not `timeOrigin`, whose clock may have stopped while the computer was asleep.
    const loadedAt = Date.now() - host.performance.now();
    const {type, transferSize, name: url} = host.performance.getEntriesByType('navigation')[0] ?? {};
    // A reload is always trusted, so that the button of a stopped page cannot lead to the same stop.
    const isCached = transferSize === 0 && type !== 'reload';
    // The browser's history may take a page from the cache, however old it is. Chromium gives the
    // type "navigate" to a restored tab that was the result of a POST.
    const isStale = type === 'back_forward' || (isCached && !await PlatformPage.#isStatic(url));
    return {currentAt: isCached ? 0 : loadedAt, usedAt: loadedAt, isStale, heardCommit: null};
  }

  // Resolves to whether the platform lets the cache answer an ordinary visit to `url`. Such a page
  // should get the student's values separately.
  static async #isStatic(url) {
    const copy = await fetch(url, {cache: 'only-if-cached', mode: 'same-origin'}).catch(() => null);
    return Boolean(copy?.ok) && !/no-cache|no-store|max-age=0/i.test(copy.headers.get('Cache-Control') ?? '');
  }

  constructor(host, json) {
    this.#host = host;
    this.#state = host.raftariumPage;
    this.#key = `raftarium commit ${hashOf(json)}`;
    try {
      this.#channel = new BroadcastChannel(this.#key);
      this.#channel.onmessage = ({data}) => { this.#state.heardCommit = data; };
    } catch {
      // A browser may deny this too.
    }
  }

  get api() { return this.#host.API; }

  // Gets the page, with the student's current values, from the platform's server.
  reload() {
    const isInPopup = this.#host.top !== window.top;
    try {
      this.#host.location.reload();
    } finally {
      if (isInPopup) window.top.close();  // Its session belongs to the old page.
    }
  }

  noteUse() { this.#state.usedAt = Date.now(); }
  markStale() { this.#state.isStale = true; }

  // Tells the other tabs.
  noteCommit(progress) {
    const commit = {time: Date.now(), hash: hashOf(progress)};
    this.#state.currentAt = commit.time;
    this.#channel?.postMessage(commit);
    try {
      localStorage.setItem(this.#key, JSON.stringify(commit));
    } catch {}
  }

  #storedCommit() {
    try {
      return JSON.parse(localStorage.getItem(this.#key));
    } catch {
      return null;
    }
  }

  // Returns whether the server may have newer progress than this page, which has `progress`, or
  // null if that has not been read yet. Once true, the result stays true.
  isStale(progress) {
    const now = Date.now();
    // A commit in the future was made before the clock was set back.
    const isOvertaken = progress !== null && [this.#storedCommit(), this.#state.heardCommit].some(commit =>
        commit && commit.time > this.#state.currentAt && commit.time <= now && commit.hash !== hashOf(progress));
    // Commits on another device cannot be detected, but a long pause makes them likely.
    const isAbandoned = now - this.#state.usedAt > PlatformPage.kIdleMillisecondsMax;
    if (isOvertaken || isAbandoned) this.markStale();
    return this.#state.isStale;
  }
}

// Replaces the lessons, so that no question can be tried without a record, with a button that
// reloads `platformPage`.
function showStop(platformPage) {
  if (canvas.hidden) return;
  fatal('This page may not have your latest answers, so it has stopped. Your recorded answers are ' +
            'unchanged. Reload to continue, and confirm if the browser asks. You can also open the ' +
            'activity again from the course page.',
        '此页面可能没有你最新的答案，因此已停止运行。已记录的答案不受影响。刷新后即可继续；' +
            '如果浏览器询问，请确认。也可以从课程页面重新打开此活动。');
  splash.append(Object.assign(document.createElement('button'), {
    className: 'primary',
    textContent: chinese ? '刷新并继续' : 'Reload and continue',
    onclick: () => platformPage.reload(),
  }));
  // The program must not take the keys that reach and press the button.
  window.addEventListener('keydown', event => event.stopPropagation(), {capture: true});
}

class ScormProgress {
  static kRetryMilliseconds = 30000;

  #api;
  #page;
  #isOpen = false;          // From a successful `read` until LMSFinish, or until the page is stale.
  #report = null;           // The latest one.
  #retryTimer = 0;          // Not 0 if the last commit has failed.
  #committedProgress = '';  // Of the last commit that the platform accepted, with its suffix.
  #knownProgress = null;    // As last read or committed, without the suffix.
  #showsError = false;

  // `page` is the result of `PlatformPage.find`.
  constructor(page) {
    if (!page) return;
    this.#api = page.api;
    this.#page = page;
    window.addEventListener('online', () => this.#retryTimer && this.#send());
    window.addEventListener('pagehide', () => this.#finish());
    window.addEventListener('pageshow', ({persisted}) => {
      if (persisted) this.#page.markStale();
      this.#stopIfStale();
    });
    for (const type of ['storage', 'focus']) window.addEventListener(type, () => this.#stopIfStale());
    // These run before the program sees the input. A screen reader may send only a click.
    for (const type of ['pointerdown', 'keydown', 'click']) {
      window.addEventListener(type, () => this.#stopIfStale() || this.#page.noteUse(), {capture: true});
    }
  }

  // Returns whether the platform's page is stale, and then makes no further call, because even
  // LMSFinish may commit.
  #stopIfStale() {
    if (!this.#page.isStale(this.#knownProgress)) return false;
    this.#isOpen = false;
    showStop(this.#page);
    return true;
  }

  // Calls the API, and throws the platform's description if it reports an error.
  #call(name, ...values) {
    const result = String(this.#api[name](...values));
    const code = String(this.#api.LMSGetLastError());
    if (Number(code) === 0 && (name === 'LMSGetValue' || result !== 'false')) return result;
    const description = Number(code) === 0 ? '' : `${code} ${this.#api.LMSGetErrorString(code)}`;
    throw new Error(`${name}(${values[0]}) failed. ${description}`.trim());
  }

  #showError(error) {
    this.#showsError = true;
    notify('The learning platform is not recording your answers. Check your connection and that ' +
               'you are still logged in, and then open this activity again.',
           '学习平台没有记录你的答案。请检查网络连接和登录状态，然后重新打开此活动。', error.message);
  }

  // If this fails, nothing is ever written, since that would erase the earlier progress.
  read() {
    try {
      if (!this.#api) throw new Error('No SCORM 1.2 API was found.');
      if (this.#stopIfStale()) return '';
      this.#call('LMSInitialize', '');
      const progress = this.#call('LMSGetValue', 'cmi.suspend_data');
      this.#knownProgress = progress.slice(0, -1);
      this.#isOpen = !this.#stopIfStale();
      return progress;
    } catch (error) {
      this.#showError(error);
      return '';
    }
  }

  // The first report only repeats what was read, so its progress and its score are not written.
  write(report) {
    const previous = this.#report;
    this.#report = report;
    if (previous) return this.#send();
    try {
      // Without a status, LMSFinish would make Moodle record the activity as completed.
      if (this.#isOpen) this.#setStatus();
    } catch (error) {
      this.#showError(error);
    }
  }

  #setStatus() {
    this.#call('LMSSetValue', 'cmi.core.lesson_status', this.#report.complete ? 'completed' : 'incomplete');
    this.#call('LMSSetValue', 'cmi.core.exit', 'suspend');
  }

  // Sets `progress` with a suffix that makes it new to the platform, and returns the result. Moodle
  // sends only changed values to its server, and would never repair a commit that was lost. After a
  // failed commit, a platform might compare with either of two earlier values.
  #setProgress(progress) {
    const known = [this.#call('LMSGetValue', 'cmi.suspend_data'), this.#committedProgress];
    const spelling = ['a', 'b', 'c'].map(end => progress + end).find(one => !known.includes(one));
    this.#call('LMSSetValue', 'cmi.suspend_data', spelling);
    return spelling;
  }

  #commit() {
    this.#call('LMSCommit', '');
    this.#knownProgress = this.#report.progress;
    this.#page.noteCommit(this.#knownProgress);
  }

  // Moodle compares scores as numbers, so an unchanged one is sent only if another was committed
  // before it. That one differs by less than the gradebook's five decimal places.
  #setScore(score) {
    const kElement = 'cmi.core.score.raw';
    const rounded = Number(score.toFixed(2));
    this.#call('LMSSetValue', 'cmi.core.score.min', '0');
    this.#call('LMSSetValue', 'cmi.core.score.max', '100');
    // A failed commit may have left that other score behind.
    if (Math.abs(parseFloat(this.#call('LMSGetValue', kElement)) - rounded) < 1e-5) {
      this.#call('LMSSetValue', kElement, (rounded + (rounded < 100 ? 1e-6 : -1e-6)).toFixed(6));
      this.#commit();
    }
    this.#call('LMSSetValue', kElement, rounded.toFixed(2));
  }

  // Only a commit that has failed is repeated, because the student may continue on another device.
  #send() {
    if (!this.#isOpen || this.#stopIfStale()) return;
    clearTimeout(this.#retryTimer);
    this.#retryTimer = 0;
    const {progress, score} = this.#report;
    try {
      if (!navigator.onLine) throw new Error('The browser is offline.');
      const spelling = this.#setProgress(progress);
      this.#setStatus();
      if (score !== null) this.#setScore(score);
      this.#commit();
      this.#committedProgress = spelling;
      if (this.#showsError) aside.hidden = true;
      this.#showsError = false;
    } catch (error) {
      this.#showError(error);
      this.#retryTimer = setTimeout(() => this.#send(), ScormProgress.kRetryMilliseconds);
    }
  }

  #finish() {
    if (!this.#isOpen || this.#stopIfStale()) return;
    if (this.#retryTimer) this.#send();
    clearTimeout(this.#retryTimer);
    this.#isOpen = false;
    this.#api.LMSFinish('');
  }
}

// A platform's frame may begin far down its page, which would hide the choices of a question.
function revealFrame() {
  const kNavigationBarHeight = 72;  // Room for a bar that stays at the top of the platform's page.
  const frame = window.frameElement;
  if (frame && frame.getBoundingClientRect().bottom > window.parent.innerHeight + 1) {
    frame.style.maxHeight = `calc(100vh - ${kNavigationBarHeight}px)`;
    frame.scrollIntoView({block: 'end', behavior: 'instant'});
  }
  focusPage('h1');
}
