import 'svelte/elements';

declare module 'svelte/elements' {
  /** SVG does not define this attribute, but the translators that look into SVG obey it. */
  // oxlint-disable-next-line no-unused-vars -- the parameters must be those of Svelte's declaration
  export interface SVGAttributes<T extends EventTarget> {
    translate?: 'no';
  }
}
