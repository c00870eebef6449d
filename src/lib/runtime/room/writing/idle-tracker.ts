/**
 * When a person in the room last did something, and what kind of thing. Each tab announces its own person's actions.
 * A message names an age and no time, because the clocks of devices differ.
 *
 * Any member may send it. A false one keeps the room writing, begins or ends a short rest, or makes it give no inputs.
 */
import * as v from 'valibot';
import { integerSchema } from '#protocols/shared/contract/service/client.ts';
import { commandSpecOf } from '#protocols/shared/contract/service/commands.ts';
import type { ReplicaAction } from '#runtime/controls/actions.ts';
import type { Clock } from '#runtime/platform/clock.ts';

/** The room's automatic writes pause when nobody has done anything for this long. */
export const restAfterMs = 120_000;
/** An action is not announced if one on the same subject was announced within this time. */
export const announceEveryMs = 5_000;
/** The same for an action that begins or ends a short rest, if no other such action came between. */
const repeatEveryMs = 500;

/**
 * The kind of a user's action. An `input` belongs to a protocol without a log, and a `lie` has two words or is an edit. A `fault` is
 * any other change to a replica, a repair too.
 */
const subjectSchema = v.picklist(['anything', 'input', 'write', 'lie', 'fault']);
type Subject = v.InferOutput<typeof subjectSchema>;

function subjectOf(action: ReplicaAction): Subject {
  switch (action.type) {
    case 'send':
      return commandSpecOf(action.command.op).isReadOnly ? 'anything' : 'write';
    case 'operate':
      return action.operation.type === 'propose' ? 'input' : 'anything';
    case 'behave':
      return action.behaviours.at(-1)?.words ? 'lie' : 'fault';
    case 'desk':
      return action.command.type === 'send' ? 'lie' : 'anything';
    default:
      return 'fault';
  }
}

export const activeSchema = v.strictObject({
  type: v.literal('active'),
  subject: subjectSchema,
  agoMs: integerSchema,
});
export type ActiveMessage = v.InferOutput<typeof activeSchema>;

export interface IdleTrackerOptions {
  readonly clock: Pick<Clock, 'now'>;
  readonly broadcast: (message: ActiveMessage) => void;
  /** While this is true, actions are ignored, because their timing could reveal a secret role in a lesson. */
  readonly isSecret: () => boolean;
  /** Called after each action that this tab learns of, with its time. */
  readonly onAction: (subject: Subject, at: number) => void;
}

export class IdleTracker {
  readonly #options: IdleTrackerOptions;
  /** The last action on each subject, by this tab's clock. */
  readonly #lastAt = new Map<Subject, number>();
  #lastSubject: Subject = 'anything';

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
    const isUrgent = subject !== 'anything' && subject !== 'input';
    const waitMs = subject === this.#lastSubject ? repeatEveryMs : 0;
    if (this.#ageMs(subject) >= (isUrgent ? waitMs : announceEveryMs)) this.announce(subject);
  }

  noteAction(action: ReplicaAction): void {
    this.note(subjectOf(action));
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
    this.#lastSubject = subject;
    this.#options.onAction(subject, at);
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
