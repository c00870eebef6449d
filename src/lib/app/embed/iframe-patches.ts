/** Adapts the browser's interfaces to a frame in a foreign page, once, so that no screen has to think of that. */

/** A frame that focuses an element takes the keys from the slides around it, and scrolls their page to itself. */
export function preventFocusStealing(): void {
  const { prototype } = HTMLElement;
  for (const name of ['focus', 'scrollIntoView'] as const) {
    const original = prototype[name];
    prototype[name] = function (this: HTMLElement, options?: FocusOptions & ScrollIntoViewOptions) {
      // The frame has the focus only after the person has pressed or tabbed into it.
      if (document.hasFocus()) original.call(this, options);
    };
  }
}

/** Loads the module at `url`, and gives it the messages that came meanwhile. */
const loaderOf = (url: string): string => `
  const early = [];
  onmessage = (event) => early.push(event);
  import(${JSON.stringify(url)}).then(() => early.forEach(onmessage), reportError);
`;

/**
 * A worker's program must come from the document's origin, and no file has the origin of a sandbox. A blob has it. Such
 * a worker also inherits the document's policy.
 */
export function allowWorkersInSandbox(): void {
  globalThis.Worker = class extends Worker {
    constructor(url: string | URL) {
      const loader = loaderOf(new URL(url, document.baseURI).href);
      super(URL.createObjectURL(new Blob([loader], { type: 'text/javascript' })));
    }
  };
}
