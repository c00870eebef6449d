/** Calls `load` once the browser has drawn the page. A hidden tab draws nothing, so it loads nothing until it is shown. */
export function afterFirstPaint<T>(load: () => Promise<T>): Promise<T> {
  // An animation frame's callback runs before the paint; a timeout set in that callback runs after it.
  return new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve))).then(load);
}
