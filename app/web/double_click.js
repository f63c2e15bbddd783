// Ignores the second click of a double click if another action is now under the pointer. The canvas
// counts as one action here, and render/widgets/double_click.h tells its controls apart. Shares its
// scope with page.js.
/* global draw, frameRequest */
'use strict';

// The same limits as on the canvas, in milliseconds and CSS pixels.
const kDoubleClickTime = 400;
const kMouseSlop = 6;
const kFingerSlop = 24;

let lastPress = null;  // Its `action` is that of the first click of the series.
let isClickIgnored = false;

// Returns a text that changes whenever a click at this point would do something else.
function actionAt({x, y}) {
  const control = document.elementFromPoint(x, y)?.closest('label, button, input, a, canvas');
  if (!control) return '';
  const {dataset, checked, ariaPressed, ariaExpanded} = control.control ?? control;
  const label = (control.closest('label') ?? control).textContent;
  return JSON.stringify([dataset.key, label, checked, ariaPressed, ariaExpanded]);
}

window.addEventListener('pointerdown', event => {
  const {x, y, timeStamp} = event;
  const slop = event.pointerType === 'mouse' ? kMouseSlop : kFingerSlop;
  const isRepeated = event.button === 0 && lastPress !== null &&
      timeStamp - lastPress.timeStamp < kDoubleClickTime &&
      Math.hypot(x - lastPress.x, y - lastPress.y) < slop;
  // A slow device may not have shown the result of the first click yet, which takes two frames.
  for (let i = 0; i < 2 && isRepeated && frameRequest; ++i) draw();
  const action = actionAt(event);
  isClickIgnored = isRepeated && action !== lastPress.action;
  lastPress = event.button === 0 ? {x, y, timeStamp, action: isRepeated ? lastPress.action : action} : null;
}, {capture: true});

// A click by a key has no `detail`.
for (const type of ['pointerdown', 'mousedown', 'click']) {
  window.addEventListener(type, event => {
    if (!isClickIgnored || (type === 'click' && event.detail === 0)) return;
    event.preventDefault();
    event.stopPropagation();
    if (type === 'click') isClickIgnored = false;
  }, {capture: true});
}
