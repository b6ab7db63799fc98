// Device pixels per CSS pixel of a canvas.

/**
 * Older WebKit leaves the page's zoom out of devicePixelRatio (its bug 124862). But it widens a thin rule to one
 * device pixel, so the style sheets give `element` such a rule, which draws nothing.
 * @param {Element} element
 */
export function pixelRatio(element) {
  if ('devicePixelContentBoxSize' in ResizeObserverEntry.prototype) return devicePixelRatio; // not WebKit
  const measured = 1 / parseFloat(getComputedStyle(element).columnRuleWidth);
  const maxZoom = 5;
  return measured > devicePixelRatio && measured <= maxZoom * devicePixelRatio ? measured : devicePixelRatio;
}
