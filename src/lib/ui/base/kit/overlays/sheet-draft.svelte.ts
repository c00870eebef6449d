/** Keeps what a person has entered in a sheet, because a tap beside a sheet closes it. A draft also outlasts a reload. */
import * as v from 'valibot';
import { tabStorage } from '#runtime/platform/site-data.ts';
import { buildVersion } from '#runtime/version/version.ts';

const storedSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({ basis: v.string(), fields: v.record(v.string(), v.unknown()) }),
);

export class SheetDraft<Fields extends object> {
  /** The fields that the person has changed. The others follow `defaults`. */
  #changed = $state.raw<{ readonly basis: string; readonly fields: Partial<Fields> } | null>(null);
  readonly #key: string;
  readonly #defaults: () => Fields;
  readonly #subject: () => unknown;

  /**
   * @param defaults the fields before any change, as plain JSON data
   * @param subject what the draft is about, such as a room and its epoch; the draft of another subject is ignored
   */
  constructor(name: string, defaults: () => Fields, subject: () => unknown = () => null) {
    this.#key = `synod-sheet/${name}`;
    this.#defaults = defaults;
    this.#subject = subject;
    const stored = v.safeParse(storedSchema, tabStorage.get(this.#key));
    // Only a draft of this build is used, so its fields need no schema.
    if (stored.success) this.#changed = stored.output as { basis: string; fields: Partial<Fields> };
  }

  get fields(): Fields {
    return { ...this.#defaults(), ...this.#changedFields };
  }

  change(fields: Partial<Fields>): void {
    this.#changed = { basis: this.#basis, fields: { ...this.#changedFields, ...fields } };
    tabStorage.set(this.#key, JSON.stringify(this.#changed));
  }

  /** Returns to the defaults, after the draft has been used. */
  clear(): void {
    this.#changed = null;
    tabStorage.drop(this.#key);
  }

  get #basis(): string {
    return JSON.stringify([buildVersion, this.#subject()]);
  }

  get #changedFields(): Partial<Fields> {
    return this.#changed?.basis === this.#basis ? this.#changed.fields : {};
  }
}
