/**
 * The binary form of the messages that every replica sends to every other, and of the NEW-VIEW, which repeats them. They
 * are nearly all of a large cluster's bytes. The other messages travel as JSON.
 */
import { limits } from '#protocols/shared/contract/limits.ts';
import {
  constant,
  hexBlock,
  integerBlock,
  listBlock,
  nullable,
  strictRecordBlock,
  variant,
} from '#protocols/shared/kit/encoding/binary-blocks.ts';
import type { Codec } from '#protocols/shared/kit/encoding/binary.ts';
import { signedBlock } from '#protocols/shared/kit/signatures/signed-blocks.ts';
import type { Checkpoint } from '#protocols/shared/slots/messages.ts';
import type {
  Commit,
  Complaint,
  NewView,
  PbftMessage,
  Prepare,
  PreparedCertificate,
  PrePrepare,
  ViewChange,
  ViewChangeMessage,
} from './messages.ts';

const digest = hexBlock(32);
const slot = { view: integerBlock, n: integerBlock, digest };

const prePrepare = signedBlock(
  strictRecordBlock<PrePrepare>({ kind: constant('PRE-PREPARE'), ...slot }),
);
const prepare = signedBlock(strictRecordBlock<Prepare>({ kind: constant('PREPARE'), ...slot }));
const commit = signedBlock(strictRecordBlock<Commit>({ kind: constant('COMMIT'), ...slot }));
const checkpoint = signedBlock(
  strictRecordBlock<Checkpoint>({ kind: constant('CHECKPOINT'), n: integerBlock, digest }),
);
const complaint = signedBlock(
  strictRecordBlock<Complaint>({ kind: constant('COMPLAINT'), view: integerBlock }),
);

const viewChange = signedBlock(
  strictRecordBlock<ViewChange>({
    kind: constant('VIEW-CHANGE'),
    view: integerBlock,
    stable: integerBlock,
    checkpoints: listBlock(checkpoint),
    prepared: listBlock(
      strictRecordBlock<PreparedCertificate>({ prePrepare, prepares: listBlock(prepare) }),
    ),
  }),
);

const newView = signedBlock(
  strictRecordBlock<NewView>({
    kind: constant('NEW-VIEW'),
    view: integerBlock,
    viewChanges: listBlock(viewChange),
    prePrepares: listBlock(prePrepare),
  }),
);

/** A NEW-VIEW may become evidence, which travels as JSON. So it must fit one message in that form too. */
const boundedNewView: typeof newView = {
  write: (out, statement) => newView.write(out, statement),
  read(from) {
    const statement = newView.read(from);
    if (JSON.stringify(statement).length > limits.messageBytesMax) from.fail('too large');
    return statement;
  },
};

const messageOf = <const Type extends string, S>(type: Type, statement: Codec<S>) =>
  strictRecordBlock<{ type: Type; statement: S }>({ type: constant(type), statement });

const bareViewChange = messageOf('VIEW-CHANGE', viewChange);
const complaintCertificate = nullable(listBlock(complaint));

const viewChangeMessage: Codec<ViewChangeMessage> = {
  write(out, { complaints = null, ...bare }) {
    bareViewChange.write(out, bare);
    complaintCertificate.write(out, complaints);
  },
  read(from) {
    const bare = bareViewChange.read(from);
    const complaints = complaintCertificate.read(from);
    return complaints ? { ...bare, complaints } : bare;
  },
};

export const codec = variant<PbftMessage, 'type'>('type', [
  ['PREPARE', messageOf('PREPARE', prepare)],
  ['COMMIT', messageOf('COMMIT', commit)],
  ['CHECKPOINT', messageOf('CHECKPOINT', checkpoint)],
  ['COMPLAINT', messageOf('COMPLAINT', complaint)],
  ['VIEW-CHANGE', viewChangeMessage],
  ['NEW-VIEW', messageOf('NEW-VIEW', boundedNewView)],
]);
