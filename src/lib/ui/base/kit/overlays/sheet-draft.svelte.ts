/** Keeps what a person has entered in a sheet, because a tap beside a sheet closes it. A draft also outlasts a reload. */
import * as v from 'valibot';
import { buildVersion } from '#runtime/version/version.ts';
import { StoredWork } from '#ui/base/work/stored-work.ts';

/** `fields` are those that the person has changed. Only a draft of this build is used, so they need no schema. */
const schema = v.nullable(
  v.object({ basis: v.string(), fields: v.record(v.string(), v.unknown()) }),
);
const kind = { label: 'your entries', schema, blank: null, isOfTab: true };

export class SheetDraft<Fields extends object> {
  readonly #work: StoredWork<v.InferOutput<typeof schema>>;
  readonly #changed = $derived.by(() => this.#work.value);
  readonly #defaults: () => Fields;
  readonly #subject: () => unknown;

  /**
   * @param defaults the fields before any change, as plain JSON data
   * @param subject what the draft is about, such as a room and its epoch; the draft of another subject is ignored
   */
  constructor(name: string, defaults: () => Fields, subject: () => unknown = () => null) {
    this.#work = new StoredWork(`synod-sheet/${name}`, kind);
    this.#defaults = defaults;
    this.#subject = subject;
  }

  get fields(): Fields {
    return { ...this.#defaults(), ...this.#changedFields };
  }

  change(fields: Partial<Fields>): void {
    this.#work.replace({ basis: this.#basis, fields: { ...this.#changedFields, ...fields } });
  }

  /** Returns to the defaults, after the draft has been used. */
  clear(): void {
    this.#work.change(() => null);
  }

  get #basis(): string {
    return JSON.stringify([buildVersion, this.#subject()]);
  }

  get #changedFields(): Partial<Fields> {
    const changed = this.#changed;
    return changed?.basis === this.#basis ? (changed.fields as Partial<Fields>) : {};
  }
}
