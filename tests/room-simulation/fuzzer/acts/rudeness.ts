/** Guests write rude texts, others read and change those entries, and facilitators hide them. */
import { protocolNamed } from '#protocols/registry.ts';
import type { ClientCommand } from '#runtime/controls/actions.ts';
import { inHall } from './activities.ts';
import {
  facilitatorFuzzAction,
  screenFuzzAction,
  withRandomItem,
  type FuzzAction,
  type ScreenFuzzContext,
} from './fuzz-action.ts';

/** The key to which several people append. */
const chatKey = 'chat';

function send({ screen, view: { header } }: ScreenFuzzContext, command: () => ClientCommand) {
  if (header.phase !== 'running' || protocolNamed(header.protocol).instances) return false;
  return screen.session.controls.perform({ type: 'send', command: command() });
}

export const rudeFuzzActions = {
  'write rudely': screenFuzzAction(4, (context) => {
    const text = () => context.oracle.rude.newText(context.screen.session.id);
    return send(context, () => ({ op: 'put', key: text(), value: text() }));
  }),
  'write rudely in the hall': inHall(2, (guest, { person: { memberId }, oracle: { rude } }) =>
    memberId ? guest.write({ key: rude.newText(memberId), value: rude.newText(memberId) }) : false,
  ),
  'append to the chat': screenFuzzAction(4, (context) =>
    send(context, () => ({
      op: 'append',
      key: chatKey,
      value: context.oracle.rude.newText(context.screen.session.id),
    })),
  ),
  'quote a rude entry': screenFuzzAction(4, (context) => {
    const { view, random, oracle } = context;
    const entries = view.store.entries.filter(({ key }) => key === chatKey || oracle.rude.has(key));
    return withRandomItem(random, entries, ({ key }) => {
      const get = { op: 'get', key, read: 'log' } as const;
      const mismatch = { op: 'cas', key, expected: 'never', value: 'x' } as const;
      return send(context, () => random.pick([get, get, mismatch, { op: 'delete', key }]));
    });
  }),
  'hide a text': facilitatorFuzzAction(2, ({ screen, random, oracle: { rude } }) => {
    const rows = screen.filterText(screen.facilitatorActions.written());
    return withRandomItem(
      random,
      rows.filter(({ text }) => rude.has(text)),
      ({ text, fingerprints }) => {
        rude.noteHidden(text, fingerprints[0] ?? '');
        return screen.facilitatorActions.hide(fingerprints, true);
      },
    );
  }),
  'remove a writer': facilitatorFuzzAction(2, ({ screen, random, oracle }) => {
    const { facilitators, moderation } = screen.session;
    const guests = oracle.rude.writers.filter(
      (id) => !facilitators.includes(id) && !moderation.isRemoved(id),
    );
    return withRandomItem(random, guests, (id) => screen.facilitatorActions.remove(id));
  }),
} satisfies Record<string, FuzzAction>;
