/** What Sample.svelte shows. */
export interface SampleState {
  readonly name: string;
  readonly seconds: number;
  readonly words: readonly string[];
  readonly isOn: boolean;
  readonly kind: string;
}
