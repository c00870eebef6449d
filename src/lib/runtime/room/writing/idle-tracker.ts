/**
 * When a person in the room last did something, and which of the room's own keys people use. Each tab announces its own
 * person's actions. A message names an age and no time, because the clocks of devices differ.
 *
 * Any member may send it. A false one keeps the room writing, or makes it write fewer keys or give no inputs.
 */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import type { ReplicaAction } from '#runtime/controls/actions.ts';
import { sampleKeys } from '#runtime/controls/sample-commands.ts';
import type { Clock } from '#runtime/platform/clock.ts';

/** The room's automatic writes pause when nobody has done anything for this long. */
export const restAfterMs = 120_000;
/** An action is not announced if one on the same subject was announced within this time. */
export const announceEveryMs = 5_000;

/** The kind of a user's action: `anything`, an `input` under a protocol without a log, or the use of a sample key. */
const subjectSchema = v.picklist(['anything', 'input', ...sampleKeys]);
type Subject = v.InferOutput<typeof subjectSchema>;

export const activeSchema = v.strictObject({
  type: v.literal('active'),
  subject: subjectSchema,
  agoMs: integerSchema,
});
type ActiveMessage = v.InferOutput<typeof activeSchema>;

export interface IdleTrackerOptions {
  readonly clock: Pick<Clock, 'now'>;
  readonly broadcast: (message: ActiveMessage) => void;
  /** While this is true, actions are ignored, because their timing could reveal a secret role in a lesson. */
  readonly isSecret: () => boolean;
  /** Called after each action that this tab learns of. */
  readonly changed: () => void;
}

export class IdleTracker {
  readonly #options: IdleTrackerOptions;
  /** The last action on each subject, by this tab's clock. */
  readonly #lastAt = new Map<Subject, number>();

  /** Entering the room counts as an action. {@link catchUpMessages} tells the others. */
  constructor(options: IdleTrackerOptions) {
    this.#options = options;
    this.#lastAt.set('anything', options.clock.now());
  }

  /** Whether a person has acted on `subject` within {@link restAfterMs}, counting actions that were not announced. */
  isRecent(subject: Subject): boolean {
    return this.#ageMs(subject) < restAfterMs + announceEveryMs;
  }

  /** Records and announces a user action in this tab. It is rate-limited, so it may be called for every keystroke. */
  note(subject: Subject = 'anything'): void {
    if (this.#ageMs(subject) >= announceEveryMs) this.announce(subject);
  }

  /** A person has sent a command with this key. */
  noteKey(key: string): void {
    this.note(sampleKeys.find((sample) => sample === key));
  }

  noteAction(action: ReplicaAction): void {
    if (action.type === 'send' && 'key' in action.command) this.noteKey(action.command.key);
    else if (action.type === 'operate' && action.operation.type === 'propose') this.note('input');
    else this.note();
  }

  /** Like {@link note}, but without its rate limit. */
  announce(subject: Subject): void {
    if (this.#options.isSecret()) return;
    const message = { type: 'active', subject, agoMs: 0 } as const;
    this.#options.broadcast(message);
    this.onMessage(message);
  }

  onMessage({ subject, agoMs }: ActiveMessage): void {
    const at = this.#options.clock.now() - agoMs;
    for (const one of [subject, 'anything'] as const) {
      if (agoMs < this.#ageMs(one)) this.#lastAt.set(one, at);
    }
    this.#options.changed();
  }

  /** The recent user actions with their ages, to send to a member who connects later. */
  catchUpMessages(): readonly ActiveMessage[] {
    return [...this.#lastAt.keys()]
      .filter((subject) => this.isRecent(subject))
      .map((subject) => ({ type: 'active', subject, agoMs: Math.ceil(this.#ageMs(subject)) }));
  }

  #ageMs(subject: Subject): number {
    return this.#options.clock.now() - (this.#lastAt.get(subject) ?? -Infinity);
  }
}
