// Displays the HTML that the program writes (render/html/html_page.h), reports which control
// was operated, and manages the focus and the announcements. Shares its scope with page.js.
'use strict';

const textView = document.getElementById('text');
const dialog = document.querySelector('dialog');
const said = document.getElementById('said');
const hasLayout = name => root.classList.contains(name);

// ---- Updating the document ----

const kFormField = '.form :is([type=text], [type=search])';
const kFormChoice = '.form :is([type=radio], [type=checkbox])';
let isClosingDialog = false;
let heldSlider = null;
// Where a finger touched a form's slider, and its value before. Chromium moves the thumb at once,
// even if the finger goes on to scroll, so the program is not told until it drags or lifts.
let sliderTouch = null;

// Identifies an element among its siblings, or is undefined if only its position does.
const keyOf = element =>
    element.dataset.key ?? element.dataset.id ?? (element.matches('div') ? element.className : undefined);

// Makes `element` like `model`. Whatever is unchanged is left alone, and so keeps the focus, the
// selection, the place of a screen reader and the browser's translation.
function patch(element, model) {
  const source = model.outerHTML;
  if (element.source === source) return;
  element.source = source;
  for (const name of element.getAttributeNames()) {
    if (!model.hasAttribute(name)) element.removeAttribute(name);
  }
  for (const {name, value} of model.attributes) {
    if (element.getAttribute(name) !== value) element.setAttribute(name, value);
  }
  // A control that has been used ignores its attribute. One that is in use is ahead of the program.
  if (element.type === 'range' && element !== heldSlider) element.value = model.value;
  if (element.matches(kFormField) && element !== document.activeElement) element.value = model.value;
  if (model.children.length === model.childNodes.length) return patchChildren(element, model);
  if (element.innerHTML !== model.innerHTML) element.replaceChildren(...model.childNodes);
}

function patchChildren(parent, model) {
  if (parent.children.length !== parent.childNodes.length) parent.replaceChildren();
  const old = [...parent.children];
  for (const wanted of [...model.children]) {
    const key = keyOf(wanted);
    // The field in use must show the text that the program has kept.
    if (key === 'refused-edit') document.activeElement.value = document.activeElement.defaultValue;
    const at = (key === undefined ? old.slice(0, 1) : old)
        .findIndex(one => one.tagName === wanted.tagName && keyOf(one) === key);
    for (const skipped of old.splice(0, at)) skipped.remove();
    patch(at < 0 ? parent.insertBefore(wanted.cloneNode(), old[0] ?? null) : old.shift(), wanted);
  }
  for (const rest of old) rest.remove();
}

function setHtml(element, html) {
  const template = document.createElement('template');
  template.innerHTML = html;
  patchChildren(element, template.content);
}

function setClasses(classes) {
  // The picture keeps its size on the way to the next page, and while that way is replayed.
  const height = content.querySelector('.narration')?.offsetHeight;
  root.style.setProperty('--kept', /busy|rewound/.test(classes) && height ? `${height}px` : null);
  root.className = classes;
  // Only the drawn screen has controls of its own.
  canvas.tabIndex = hasLayout('drawn') ? 0 : -1;
}

function setDialog(html) {
  const oldId = dialog.querySelector('.form')?.dataset.id;
  setHtml(dialog.firstElementChild, html);
  const form = dialog.querySelector('.form');
  dialog.style.cssText = form?.dataset.style ?? '';
  if (dialog.classList.toggle('top-menu', /-menu$/.test(form?.dataset.id))) {
    // The main menu lists the tabs only if the bar does not, and Tools opens below its tab.
    const tab = header.querySelector('[data-key=tools]')?.getBoundingClientRect();
    dialog.classList.toggle('has-tabs', tab?.width > 0);
    if (tab && form.dataset.id === 'tools-menu') dialog.style.setProperty('--left', `${tab.left}px`);
  }
  if (form?.dataset.id === 'qr-sheet') {
    // A dense code can be scanned only if all modules have the same number of pixels.
    const modules = form.querySelector('svg').viewBox.baseVal.width;
    const rem = parseFloat(getComputedStyle(root).fontSize);
    const room = Math.min(root.clientWidth - 3.25 * rem, innerHeight - 5 * rem) * devicePixelRatio;
    dialog.style.setProperty('--side', `${Math.max(Math.floor(room / modules), 1) * modules / devicePixelRatio}px`);
  }
  if (form?.dataset.id === oldId && dialog.open === Boolean(form)) return;
  isClosingDialog = true;
  dialog.close();
  isClosingDialog = false;
  // The page behind a modal dialog is not announced.
  (form ? dialog : document.body).append(said);
  if (!form) return;
  form.matches('.panel') ? dialog.show() : dialog.showModal();
  // The frame in which a prompt asks for the focus may never be shown.
  const first = form.querySelector('input');
  (first?.type === 'text' ? first : dialog).focus();
}

// Shows the program's choices, which takes back one that it has refused.
function resetChoices() {
  for (const choice of document.querySelectorAll(kFormChoice)) choice.checked = choice.defaultChecked;
}

// What has no control of its own is scrolled with the keyboard.
function markScrollingBoxes() {
  for (const box of document.querySelectorAll('.form :is(.table, .lines):not(:has(button, input))')) {
    const scrolls = box.scrollWidth > box.clientWidth || box.scrollHeight > box.clientHeight + 1;
    scrolls ? box.tabIndex = 0 : box.removeAttribute('tabindex');
  }
}
addEventListener('resize', markScrollingBoxes);

// A media query would measure the window in the browser's font size, and ignore the setting Size.
function markSmallWindow() {
  const rem = parseFloat(getComputedStyle(root).fontSize);
  root.toggleAttribute('data-narrow', innerWidth <= 48 * rem);
  const isLow = innerHeight <= 24 * rem && innerWidth > innerHeight;
  root.toggleAttribute('data-large', isLow && !matchMedia('(max-height: 30em)').matches);
}
addEventListener('resize', markSmallWindow);

// Does what the forms have asked for in this frame.
function followForms() {
  resetChoices();
  markScrollingBoxes();
  document.querySelector('.form .here')?.scrollIntoView({block: 'center'});
  const field = (dialog.open ? dialog : content).querySelector('[autofocus]');
  if (!field || (embedded && !document.hasFocus())) return;
  // Firefox and WebKit would scroll to the field later, away from where Back has returned to.
  if (offsetToRestore() > 0) return;
  field.focus();
  // Typing continues a draft, but replaces a proposed text.
  if (field.dataset.draft) field.setSelectionRange(field.value.length, field.value.length);
  else field.select();
}

// One for each `HtmlPage::Part`.
const kPartSetters = [
  title => { document.title = title; },
  setClasses,
  factor => root.style.setProperty('--size', factor),
  label => canvas.setAttribute('aria-label', label),
  html => setHtml(header, html),
  html => setHtml(content, html),
  html => setHtml(textView, html),
  setDialog,
];

// Moves the focus to where reading or typing continues.
function focusPage(selector = '.narration h2, .page .form h2, h1') {
  const start = hasLayout('drawn') && !hasLayout('shows-text') ?
      canvas : content.querySelector(selector) ?? header.querySelector('h1');
  start?.focus({preventScroll: true});
}

// Returns where each ancestor of `element` has it: the ancestor, and the index among its buttons.
function placesOf(element) {
  const places = [];
  for (let box = element?.parentElement; box && textView.contains(box); box = box.parentElement)
    places.push([box, [...box.querySelectorAll('button')].indexOf(element)]);
  return places;
}

// Returns the control for the next action after `gone` has disappeared from `places`, if any.
function successorOf(gone, places) {
  const twin = [...document.querySelectorAll('[data-key]')].find(one => one.dataset.key === gone?.dataset.key);
  if (twin) return twin;
  // An action changes its own menu, as when Restart replaces Crash.
  for (const [box, index] of places) {
    const buttons = box.isConnected && index >= 0 ? box.querySelectorAll('button') : [];
    if (buttons.length > 0) return buttons[Math.min(index, buttons.length - 1)];
  }
  const isAction = gone?.matches('.act, .scrubber input') || places.length > 0;
  return isAction ? content.querySelector('.narration .primary') : null;
}

// Makes a phone's text a little smaller if the page's answers or buttons would be below the screen.
// A user who has enlarged the text prefers to scroll.
function fitNarration() {
  const narration = content.querySelector('.narration');
  if (!hasLayout('lesson') || !narration) return;
  for (const factor of root.style.getPropertyValue('--size') > 1 ? [1] : [1, 0.94, 0.88, 0.82]) {
    root.style.setProperty('--fit', factor);
    if (narration.getBoundingClientRect().bottom + scrollY <= root.clientHeight + 1) break;
  }
}
addEventListener('resize', fitNarration);

const pageText = () => content.querySelector('.texts p')?.source;

function updateHtml(module) {
  // Most frames change only the canvas, and need not touch the document.
  const addresses = kPartSetters.map((set, part) => module._take_html(part));
  if (!addresses.some(Boolean)) return;
  updateParts(addresses.map(address => address ? module.UTF8ToString(address) : null));
  followForms();
}

// `texts` has the text of each part, or null if it is unchanged.
function updateParts(texts) {
  const focused = document.activeElement;
  const places = placesOf(focused);
  const [layout, title, text] = [root.classList[0], document.title, pageText()];
  const wording = () => content.querySelector('.narration')?.textContent;
  const oldWording = wording();
  kPartSetters.forEach((set, part) => texts[part] === null || set(texts[part]));
  const hasNewSize = texts[2] !== null;  // Also in the first frame.
  if (hasNewSize || texts[1] !== null) markSmallWindow();
  if (hasNewSize || wording() !== oldWording) fitNarration();
  // A visible table may have to be scrolled with the keyboard.
  for (const table of textView.querySelectorAll('.table')) table.tabIndex = hasLayout('shows-text') ? 0 : -1;
  const isNewScreen = layout !== root.classList[0] || title !== document.title;
  if (isNewScreen) scrollTo(0, 0);
  // An embedded page must neither take the focus nor scroll its host.
  if (embedded && !document.hasFocus()) return;
  if (dialog.open) return void (document.activeElement === document.body && dialog.focus());
  if (isNewScreen && hasLayout('drawn') && layout !== 'drawn') {
    canvas.focus({preventScroll: true});
  } else if (isNewScreen && !hasLayout('drawn')) {
    focusPage('h1');
  } else if (!focused?.isConnected && document.activeElement === document.body) {
    const successor = successorOf(focused, places);
    successor ? successor.focus({preventScroll: true}) : focusPage();
  }
  if (text !== pageText() && hasLayout('lesson') && !isNewScreen) {
    const {top} = content.querySelector('.narration').getBoundingClientRect();
    if (top < 0) scrollBy(0, top);
  }
}

// ---- Announcements ----

let unsaid = '';
let isSpeechPaused = false;
let eraseTimer = 0;

// Orca shuffles the paragraphs of a live region unless they arrive well apart, so all pending text
// goes into one. It is erased later, so that nobody reads it a second time.
function say(text = '') {
  unsaid += text;
  if (isSpeechPaused || !unsaid) return;
  said.replaceChildren(Object.assign(document.createElement('p'), {textContent: unsaid.trim()}));
  unsaid = '';
  isSpeechPaused = true;
  setTimeout(() => { isSpeechPaused = false; say(); }, 450);
  clearTimeout(eraseTimer);
  eraseTimer = setTimeout(() => said.replaceChildren(), 15000);
}

// ---- Input ----

function operate(key, value = '') {
  call('operate', key, value);
  wake();
}

document.addEventListener('click', event => {
  const control = event.target.closest('button[data-key], a[data-key]');
  // With a modifier, a glossary link opens its lesson in another tab.
  if (!control || (control.href && (event.ctrlKey || event.metaKey))) return;
  event.preventDefault();
  const {key} = control.dataset;
  operate(key);
  // A group that opens near the end of the screen would show none of its rows.
  if (control.matches('.row [aria-expanded=false]') && control.getBoundingClientRect().top > innerHeight / 2) {
    draw();
    control.scrollIntoView({block: 'center'});
  }
  if (key === 'text-view' && hasLayout('drawn')) canvas.focus({preventScroll: true});
  // In a narrow window, a lesson's text view opens below the screen.
  if (key === 'text-view' && hasLayout('lesson') && !hasLayout('shows-text')) {
    for (const keepsHtml of [true, false]) draw({keepsHtml});
    if (textView.getBoundingClientRect().top > innerHeight / 2) textView.scrollIntoView();
  }
  // After a click, Space continues the lesson instead of pressing the same button again.
  if (event.detail > 0 && hasLayout('lesson') && control.matches('header *, .navigation .quiet'))
    focusPage();
});
// After a click on an answer, the up and down keys scroll, and do not choose another one.
document.addEventListener('click', ({target, detail}) => {
  if (detail > 0 && target.closest('.exam label')) setTimeout(focusPage);
});
document.addEventListener('submit', event => {
  event.preventDefault();
  const [field] = event.target.elements;
  operate(event.target.dataset.key, field.value);
  field.select();
});
document.addEventListener('input', ({target}) => {
  if (!target.dataset.key || sliderTouch) return;
  operate(target.dataset.key, target.value + (target === heldSlider && target.closest('.form') ? ' held' : ''));
  if (!target.matches(kFormChoice)) return;
  // The frame that takes the input still shows the old choice.
  for (const keepsHtml of [true, false]) draw({keepsHtml});
  resetChoices();
});
document.addEventListener('pointerdown', ({target, pointerType, x, y}) => {
  heldSlider = target.type === 'range' ? target : null;
  sliderTouch = pointerType === 'touch' && heldSlider?.closest('.form') ? {x, y, value: target.value} : null;
});
document.addEventListener('pointermove', ({x, y}) => {
  const kDragMin = 16;  // CSS pixels.
  if (sliderTouch && Math.abs(x - sliderTouch.x) > Math.max(kDragMin, Math.abs(y - sliderTouch.y)))
    sliderTouch = null;
});
for (const type of ['pointerup', 'pointercancel']) {
  document.addEventListener(type, () => {
    if (sliderTouch && type === 'pointercancel') heldSlider.value = sliderTouch.value;
    else if (heldSlider?.closest('.form')) operate(heldSlider.dataset.key, heldSlider.value);
    heldSlider = sliderTouch = null;
  });
}
document.addEventListener('keydown', event => {
  const {key, target} = event;
  const form = target === dialog ? dialog.querySelector('.form') : target.closest?.('.form');
  if (!form || event.isComposing) return;
  if (key === 'Enter' && (target === dialog || target.matches(kFormField))) {
    event.preventDefault();
    operate(`${form.dataset.id} entered`, target.dataset.key);
    draw();  // The focus may move, and must do so before the next key.
  }
  if (target.matches('[data-id=palette] input') && /^(ArrowUp|ArrowDown|Tab)$/.test(key) && !event.shiftKey) {
    event.preventDefault();
    operate('palette key', key);
    draw();
  }
  // Only a modal dialog has the event "cancel".
  if (key === 'Escape' && form.matches('.panel')) {
    event.preventDefault();
    operate('close');
  }
});
// The program chooses the scrubber's steps, so that they stop at its marks.
document.addEventListener('keydown', event => {
  if (!event.target.matches('.scrubber input') || !/^Arrow/.test(event.key) || event.altKey) return;
  event.preventDefault();
  operate(event.target.dataset.key, /Left|Down/.test(event.key) ? 'back' : 'forward');
});
dialog.addEventListener('cancel', event => {
  event.preventDefault();
  operate('close');
});
// Browsers ignore `preventDefault` for a second Escape.
dialog.addEventListener('close', () => {
  if (!dialog.open && dialog.firstElementChild.hasChildNodes()) operate('close');
});
dialog.addEventListener('click', ({target, clientX: x, clientY: y}) => {
  const {left, right, top, bottom} = dialog.getBoundingClientRect();
  if (target === dialog && (x < left || x > right || y < top || y > bottom)) operate('close');
});
// A control that gets the focus must be visible.
document.addEventListener('focusin', ({target}) => {
  // A dialog returns the focus to its button, which a new screen may hide. `updateParts` moves it on.
  if (isClosingDialog) return;
  const isClipped = target.closest(hasLayout('drawn') ? 'header, #content, #text' : '#text');
  if (!isClipped || hasLayout('shows-text') || !target.matches('button, input')) return;
  root.classList.add('shows-text');
  operate('text-view');
  target.scrollIntoView({block: 'nearest'});
});

// WebKitGTK 2.50 reports the key of Shift+Tab as "Unidentified".
const isTab = ({key, code}) => key === 'Tab' || code === 'Tab';

// Whether a key that was pressed on HTML is left to the browser, and not passed to the program.
function isForHtml(event) {
  const {target, key, ctrlKey, metaKey} = event;
  if (event.defaultPrevented) return true;  // A form has used it, and may have closed since.
  // The legend has no use for keys, except to scroll.
  const isLegendOpen = dialog.querySelector('[data-id=legend-sheet]');
  if (target.matches('dialog .lines') && /^Arrow(Up|Down)$/.test(key)) return true;
  if (isTab(event) || (dialog.open && !isLegendOpen)) return true;
  // In the exam, these turn the page. A browser would choose the next radio button.
  if (target.matches('.exam input') && /^Arrow(Left|Right)$/.test(key)) return false;
  // Escape first clears a search, and then closes the page.
  if (hasLayout('page') && key === 'Escape') return target.type === 'search' && target.value !== '';
  if (target.matches('input:not([type=range], [type=radio], [type=checkbox])')) return true;
  if (target.matches('input') && /^(Arrow.*|Home|End)$/.test(key)) return true;
  if (target.matches(kFormChoice) && key === ' ') return true;
  if (ctrlKey || metaKey) return /^[-=+0]$/.test(key);  // The browser's own zoom.
  if (/^(Enter| )$/.test(key) && target.closest('button')) return true;
  if (key === 'Enter' && target.closest('a')) return true;
  if (/^Arrow/.test(key) && target.scrollWidth > target.clientWidth && target.matches('.table')) return true;
  if (hasLayout('start') && key === 'Enter') content.querySelector('.primary')?.click();
  if (hasLayout('start')) return /^(Enter| |Arrow.*|Home|End|PageUp)$/.test(key);
  const scrolls = hasLayout('shows-text') || hasLayout('page') || root.scrollHeight > root.clientHeight + 1;
  return scrolls && /^(ArrowUp|ArrowDown|Home|End)$/.test(key);
}
