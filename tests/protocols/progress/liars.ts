/** Lies that need to know nothing about a protocol's messages. */
import * as v from 'valibot';
import type { Effect } from '#protocols/shared/contract/replica.ts';
import type { AnyProtocol } from '#protocols/registry.ts';
import { signAll } from '../pbft/statements.ts';
import { type LieFactory, range } from './cluster.ts';

type Send = Extract<Effect<unknown, unknown>, { type: 'send' }>;
type Path = readonly string[];

/** Neither sends nor takes the messages of one name. */
export function withholdingLiar({ summarizeMessage }: AnyProtocol, name: string): LieFactory {
  const isIt = (one: object) => 'message' in one && summarizeMessage(one.message).name === name;
  return () => (event, step) => (isIt(event) ? [] : step(event).filter((one) => !isIt(one)));
}

/** The numbers in `value`, but not in its lists, which hold entries and the statements of others. */
function numbersIn(value: unknown, path: Path = []): { path: Path; number: number }[] {
  if (typeof value === 'number') return [{ path, number: value }];
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return [];
  return Object.entries(value).flatMap(([key, part]) => numbersIn(part, [...path, key]));
}

function withNumber(value: unknown, [key, ...rest]: Path, number: number): unknown {
  if (key === undefined) return number;
  const fields = value as Record<string, unknown>;
  return { ...fields, [key]: withNumber(fields[key], rest, number) };
}

/** The copy number `turn` of a message; turn 0 replaces the honest message. */
type Variation = (message: unknown, turn: number, about: About) => unknown;
type About = ReturnType<AnyProtocol['summarizeMessage']>;

const isTerm = ({ path, number }: { path: Path; number: number }, { term }: About): boolean =>
  number === term && /term|view|ballot|epoch|round/i.test(path.at(-1) ?? '');

/** Changes one number in each copy: either the term, or one of the others in turn. */
function varying(
  which: 'term' | 'others',
  by: (number: number, turn: number) => number,
): Variation {
  return (message, turn, about) => {
    const numbers = numbersIn(message).filter((one) => isTerm(one, about) === (which === 'term'));
    const chosen = numbers[turn % numbers.length];
    if (turn === 0 || !chosen) return message;
    return withNumber(message, chosen.path, by(chosen.number, Math.ceil(turn / numbers.length)));
  };
}

/** In a yes, all numbers but the term are 0. So its sender never has what it was sent. */
const confirmingNothing: Variation = (message, _turn, about) =>
  numbersIn(message)
    .filter((one) => about.shape === 'granted' && !isTerm(one, about))
    .reduce((changed, { path }) => withNumber(changed, path, 0), message);

const copiesAtOnce = 50;
const timer = { type: 'setTimer', timer: 'repeat', ticksMin: 250, ticksMax: 250 } as const;

/** Keeps the first small message of each kind. Sends copies of all of them whenever one is added, and four times a second. */
function repeating(vary: Variation): (protocol: AnyProtocol) => LieFactory {
  return ({ summarizeMessage, message: schema }) =>
    ({ self }) => {
      const kept = new Map<string, Send>();
      let turn = 0;
      const copyOf = (send: Send, number: number): Send => {
        const message = vary(send.message, number, summarizeMessage(send.message));
        // One malformed message would spoil its whole envelope.
        const isUsable = message === send.message || v.is(schema, signAll(self, message));
        return isUsable ? { ...send, message } : send;
      };
      const round = (): Send[] => {
        turn++;
        return [...kept.values()].map((send) => copyOf(send, turn));
      };
      const copies = () => [...range(copiesAtOnce).flatMap(round), timer];

      return (event, step) => {
        if (event.type === 'timeout' && event.timer === timer.timer) return copies();
        return step(event).flatMap((effect): Effect<unknown, unknown>[] => {
          if (effect.type !== 'send') return [effect];
          const { name, shape } = summarizeMessage(effect.message);
          const kind = `${name} ${shape}`;
          const isSmall = JSON.stringify(effect.message).length < 2_000;
          if (kept.has(kind) || !isSmall) return [copyOf(effect, 0)];
          kept.set(kind, effect);
          return [copyOf(effect, 0), ...copies()];
        });
      };
    };
}

export const repeatingLiars = {
  'as they are': repeating((message) => message),
  'with lower numbers': repeating(varying('others', (number, turn) => turn % (number + 1))),
  'with higher numbers': repeating(varying('others', (number, turn) => number + turn)),
  'with higher terms': repeating(varying('term', (term, turn) => term + turn)),
  'and confirms nothing': repeating(confirmingNothing),
};
