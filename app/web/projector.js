// The projector's window of the presenter view: a pop-up with a canvas, in which this page draws
// the slide. It has no script of its own. Shares its scope with page.js.
'use strict';

// While the pop-up is open: its `window`, its `canvas`, and the `PixelCanvas` of that.
let projector = null;

// Opens or closes the pop-up. If the browser blocks it, says so and returns false.
// Browsers allow a pop-up for a few seconds after a key press or a click, which includes the frame
// that handles it.
function showProjector(wanted, title) {
  if (!wanted) {
    const open = projector?.window;
    projector = null;
    wake();  // The pop-up may have held the request for the next frame.
    open?.close();
    return true;
  }
  const popup = window.open('', '', 'popup,width=960,height=540');
  let popupDocument;
  try {
    popupDocument = popup.document;
  } catch {
    popup?.close();  // A pop-up of a sandboxed page has another origin.
    notify("The browser blocked the projector's window. Allow pop-ups for this site, and try again.",
           '浏览器拦截了投影窗口。请允许本站的弹出窗口，然后重试。');
    return false;
  }
  aside.hidden = true;
  popupDocument.title = title;
  popupDocument.body.style.background = '#000';
  const slide = popupDocument.body.appendChild(popupDocument.createElement('canvas'));
  Object.assign(slide.style, {position: 'fixed', inset: 0, width: '100%', height: '100%'});
  projector = {window: popup, canvas: slide, pixels: new PixelCanvas(slide)};
  // Only a click in the pop-up itself allows it to fill the screen.
  slide.addEventListener('click', () => {
    popupDocument.documentElement.requestFullscreen?.().catch(() => {});
  });
  for (const type of ['keydown', 'keyup']) {
    popup.addEventListener(type, event => {
      if (event.key !== 'F11') key(event);  // F11 is for the pop-up's own full screen.
    });
  }
  popup.addEventListener('resize', () => wake());
  watchPixelRatio(popup);
  // Closing or reloading the pop-up ends the presenter view.
  popup.addEventListener('pagehide', () => {
    if (projector?.window !== popup) return;
    showProjector(false);
    program._projector_closed();
  });
  return true;
}

function drawProjector() {
  if (!projector) return;
  // The slide is drawn in software. Beyond this width, the browser enlarges it.
  const kWidthMax = 2560;
  const {canvas: slide, window: {devicePixelRatio}} = projector;
  const ratio = Math.min(devicePixelRatio || 1, kWidthMax / slide.clientWidth);
  const [width, height] = [slide.clientWidth, slide.clientHeight].map(one => Math.round(one * ratio));
  if (!width || !height) return;
  if (slide.width !== width || slide.height !== height) Object.assign(slide, {width, height});
  program._draw_projector(width, height);
}

// The program ends with this page, so the pop-up starts its own at the same slide.
window.addEventListener('pagehide', () => {
  if (!projector) return;
  const popup = projector.window;
  projector = null;
  popup.location.replace(location.href.split('#')[0] + read('link_to_slide'));
  program._projector_closed();
});
