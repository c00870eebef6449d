/** The freedoms of a PBFT liar that keeps certificates to itself (G24). */
import { batchFor, hoardingLie } from '#protocols/shared/byzantine/hoarding.ts';
import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
import {
  isSameStatement,
  notYetSigned,
  type Signed,
  toBeSigned,
} from '#protocols/shared/kit/signatures/signed.ts';
import { digestOf } from '#protocols/shared/slots/messages.ts';
import type { PbftNote } from '../events.ts';
import type { NewView, PbftMessage, PreparedCertificate, ViewChange } from '../messages.ts';
import { newViewPrePrepares } from '../rules.ts';
import { primaryOf } from '../setting.ts';
import { batchOf, type PbftState } from '../state.ts';

export const hoardCertificates = hoardingLie<PbftMessage, PbftState, PbftNote>(
  ({ self, voters, state }, { choices, victims, keep }) => {
    /** Every prepared certificate that the replica has had, the oldest first. It keeps only the newest of each slot. */
    const certificates = new Set<PreparedCertificate>();
    function viewChangeFor(receiver: ReplicaId, view: number): Signed<ViewChange> {
      const shown = [...certificates].filter(
        ({ prePrepare }) => !choices.hides(prePrepare.body.view, view, receiver),
      );
      if (choices.uses('show the oldest certificate', 0)) shown.reverse();
      return viewChangeOf(state, view, shown);
    }

    function edit(message: PbftMessage, receiver: ReplicaId): PbftMessage | null {
      if (message.type === 'VIEW-CHANGE') {
        const { view } = message.statement.body;
        const statement = viewChangeFor(receiver, view);
        if (receiver === self || !choices.usesOn('leave a view late', view, receiver))
          return { ...message, statement };
        keep(view, 'view change', { ...message, statement });
        return null;
      }
      if (receiver === self) return message;
      if (message.type === 'PREPARE' || message.type === 'COMMIT') {
        const { view } = message.statement.body;
        const leads = primaryOf(view, state.setting) === self;
        const freedom = leads ? 'withhold votes as leader' : 'withhold votes';
        return choices.usesOn(freedom, view, receiver) ? null : message;
      }
      if (message.type === 'NEW-VIEW' && message.statement.signer === self) {
        const { body } = message.statement;
        if (!choices.uses('sign two new views', body.view)) return message;
        const second = otherNewView(body, state, [...certificates]);
        keep(body.view, 'new view', second);
        return victims.includes(receiver) && choices.uses('send both new views at once', body.view)
          ? second
          : message;
      }
      if (message.type === 'PRE-PREPARE' && message.statement.signature === notYetSigned) {
        const { body } = message.statement;
        if (!choices.usesOn('equivocate', body.view, receiver)) return message;
        const batch = batchFor(receiver, message.batch, voters);
        const statement = toBeSigned(self, { ...body, digest: digestOf(batch) });
        return { ...message, statement, batch };
      }
      return 'batch' in message && choices.usesOn('refuse batches', state.view, receiver)
        ? null
        : message;
    }

    function collect(): void {
      for (const slot of state.slots.values()) {
        const { n, decision, preparedCertificate } = slot;
        if (preparedCertificate) certificates.add(preparedCertificate);
        const batch = decision && batchOf(slot, decision.digest);
        if (!batch) continue;
        const { commits } = decision;
        keep(commits[0]?.body.view ?? 0, `decision ${n}`, { type: 'DECIDED', commits, batch });
      }
    }

    function early(receiver: ReplicaId): PbftMessage | null {
      const view = state.view + 1;
      const isNextPrimary = receiver === primaryOf(view, state.setting);
      if (!isNextPrimary || !choices.uses('leave a view early', view)) return null;
      return { type: 'VIEW-CHANGE', statement: viewChangeFor(receiver, view) };
    }
    return { edit, collect, early };
  },
);

/** A valid VIEW-CHANGE that shows, for each slot, the last of its `certificates`. */
function viewChangeOf(
  { self, stable: { n: stable, checkpoints } }: PbftState,
  view: number,
  certificates: readonly PreparedCertificate[],
): Signed<ViewChange> {
  const usable = certificates.filter(
    ({ prePrepare: { body } }) => body.n > stable && body.view < view,
  );
  const bySlot = new Map(usable.map((one) => [one.prePrepare.body.n, one]));
  const prepared = [...bySlot].sort(([a], [b]) => a - b).map(([, one]) => one);
  return toBeSigned(self, { kind: 'VIEW-CHANGE', view, stable, checkpoints, prepared });
}

/** A second valid NEW-VIEW. The liar's own VIEW-CHANGE in it shows all `certificates`, or none if the first did that. */
function otherNewView(
  first: NewView,
  state: PbftState,
  certificates: readonly PreparedCertificate[],
): PbftMessage {
  const { self } = state;
  const { view } = first;
  const whole = viewChangeOf(state, view, certificates);
  const viewChanges = first.viewChanges.map((one) => {
    if (one.signer !== self) return one;
    return isSameStatement(one.body, whole.body) ? viewChangeOf(state, view, []) : whole;
  });
  const prePrepares = newViewPrePrepares(viewChanges).slots.map((slot) =>
    toBeSigned(self, { kind: 'PRE-PREPARE', view, ...slot } as const),
  );
  return { type: 'NEW-VIEW', statement: toBeSigned(self, { ...first, viewChanges, prePrepares }) };
}
