/** Other pages of this origin, each with a module instance, locks and channels of its own. */

export interface IframePage<T> {
  readonly module: T;
  /** The page goes, as if its tab were closed. */
  close(): void;
}

/** Opens a page that has loaded the module at `url`. */
export async function openIframePage<T>(url: string): Promise<IframePage<T>> {
  const frame = document.createElement('iframe');
  const loaded = new Promise<void>((resolve) => {
    (globalThis as Record<string, unknown>)['pageLoaded'] = resolve;
  });
  frame.srcdoc = `<script type="module">
    window.loaded = await import(${JSON.stringify(url)});
    parent.pageLoaded();
  </script>`;
  document.body.append(frame);
  await loaded;
  const { loaded: module } = frame.contentWindow as unknown as { loaded: T };
  return { module, close: () => frame.remove() };
}

export async function openIframePages<T>(url: string, count: number): Promise<IframePage<T>[]> {
  const pages: IframePage<T>[] = [];
  while (pages.length < count) pages.push(await openIframePage<T>(url));
  return pages;
}
