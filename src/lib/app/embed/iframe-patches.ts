/** Patches browser APIs for an iframe in a third-party page, so that no screen needs special code for that. */

/** Keeps the iframe from taking the keyboard focus from the embedding page, or from scrolling that page. */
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

/** The source of a worker that imports `url`, and then delivers the messages that arrived during the import. */
const loaderOf = (url: string): string => `
  const early = [];
  onmessage = (event) => early.push(event);
  import(${JSON.stringify(url)}).then(() => early.forEach(onmessage), reportError);
`;

/**
 * Starts workers from blobs. A worker's script must have the document's origin, and in a sandboxed iframe no file has
 * that origin, but a blob does. Such a worker also inherits the document's Content Security Policy.
 */
export function allowWorkersInSandbox(): void {
  globalThis.Worker = class extends Worker {
    constructor(url: string | URL) {
      const loader = loaderOf(new URL(url, document.baseURI).href);
      super(URL.createObjectURL(new Blob([loader], { type: 'text/javascript' })));
    }
  };
}
