/** What AllowedMarkup.svelte shows. */
export interface AllowedMarkupState {
  readonly name: string;
  readonly seconds: number;
  readonly words: readonly string[];
  readonly isOn: boolean;
  readonly kind: string;
}
