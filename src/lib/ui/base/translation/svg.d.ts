import 'svelte/elements';

declare module 'svelte/elements' {
  /** Allows `translate="no"` on SVG elements. It is not standard there, but page translators that read SVG obey it. */
  // oxlint-disable-next-line no-unused-vars -- the parameters must be those of Svelte's declaration
  export interface SVGAttributes<T extends EventTarget> {
    translate?: 'no';
  }
}
