/** Calls `load` once the browser has drawn the page. A hidden tab draws nothing, so it loads nothing until it is shown. */
export function afterFirstPaint<T>(load: () => Promise<T>): Promise<T> {
  // The callback of a frame runs before its painting, and a task after it.
  return new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve))).then(load);
}
