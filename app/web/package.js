// Keeps a student's progress in an exported package: on a learning platform, through the SCORM 1.2
// API, or else in the browser. docs/internals/packages.md gives the reasons for each precaution.
//
// Both stores have `read()`, which returns the progress as text, and `write(report)`, which takes
// the result of the program's `take_package_report`.
'use strict';

class BrowserProgress {
  // Browsers may give all local files one storage, so the key has a hash of the package's JSON.
  constructor(json) {
    const hash = [...json].reduce((sum, letter) => Math.imul(sum, 31) + letter.codePointAt(0) | 0, 0);
    this.key = `raftarium package ${hash}`;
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

class ScormProgress {
  static kRepeatMilliseconds = 30000;

  #api;
  #isOpen = false;          // Between a successful `read` and LMSFinish.
  #report = null;           // The latest one.
  #repeatTimer = 0;         // Not 0 while the platform may lack the latest report.
  #committedProgress = '';  // Of the last commit that the platform accepted.
  #showsError = false;

  // Returns the platform's API, which is in a window around this page or around its opener.
  static findApi() {
    for (const start of [window, window.top.opener]) {
      for (let at = start; at; at = at.parent === at ? null : at.parent) {
        try {
          if (at.API) return at.API;
        } catch {
          // That window has another origin.
        }
      }
    }
    return null;
  }

  constructor(api) {
    this.#api = api;
    window.addEventListener('online', () => this.#repeatTimer && this.#send(true));
    window.addEventListener('pagehide', () => this.#finish());
    window.addEventListener('pageshow', event => event.persisted && location.reload());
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
      this.#call('LMSInitialize', '');
      const progress = this.#call('LMSGetValue', 'cmi.suspend_data');
      this.#isOpen = true;
      return progress;
    } catch (error) {
      this.#showError(error);
      return '';
    }
  }

  write(report) {
    this.#report = report;
    this.#send(true);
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

  // Moodle compares scores as numbers, so an unchanged one is sent only if another was committed
  // before it. That one differs by less than the gradebook's five decimal places.
  #setScore(score) {
    const kElement = 'cmi.core.score.raw';
    const rounded = Number(score.toFixed(2));
    this.#call('LMSSetValue', 'cmi.core.score.min', '0');
    this.#call('LMSSetValue', 'cmi.core.score.max', '100');
    if (parseFloat(this.#call('LMSGetValue', kElement)) === rounded) {
      this.#call('LMSSetValue', kElement, (rounded + (rounded < 100 ? 1e-6 : -1e-6)).toFixed(6));
      this.#call('LMSCommit', '');
    }
    this.#call('LMSSetValue', kElement, rounded.toFixed(2));
  }

  // A commit can be lost without an error. With `repeats`, it is sent once more after a while.
  #send(repeats) {
    if (!this.#isOpen) return;
    clearTimeout(this.#repeatTimer);
    const {progress, score, complete} = this.#report;
    let hasFailed = false;
    try {
      if (!navigator.onLine) throw new Error('The browser is offline.');
      const spelling = this.#setProgress(progress);
      this.#call('LMSSetValue', 'cmi.core.lesson_status', complete ? 'completed' : 'incomplete');
      this.#call('LMSSetValue', 'cmi.core.exit', 'suspend');
      if (score !== null) this.#setScore(score);
      this.#call('LMSCommit', '');
      this.#committedProgress = spelling;
      if (this.#showsError) aside.hidden = true;
      this.#showsError = false;
    } catch (error) {
      hasFailed = true;
      this.#showError(error);
    }
    this.#repeatTimer = (repeats || hasFailed) &&
        setTimeout(() => this.#send(hasFailed), ScormProgress.kRepeatMilliseconds);
  }

  #finish() {
    if (!this.#isOpen) return;
    // An idle page sends nothing, because the student may have continued on another device.
    if (this.#repeatTimer) this.#send(false);
    clearTimeout(this.#repeatTimer);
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
