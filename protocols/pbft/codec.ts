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
const slotFields = { view: integerBlock, n: integerBlock, digest };

const prePrepare = signedBlock(
  strictRecordBlock<PrePrepare>({ kind: constant('PRE-PREPARE'), ...slotFields }),
);
const prepare = signedBlock(
  strictRecordBlock<Prepare>({ kind: constant('PREPARE'), ...slotFields }),
);
const commit = signedBlock(strictRecordBlock<Commit>({ kind: constant('COMMIT'), ...slotFields }));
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
  read(reader) {
    const statement = newView.read(reader);
    if (JSON.stringify(statement).length > limits.messageBytesMax) reader.fail('too large');
    return statement;
  },
};

const messageCodec = <const Type extends string, S>(type: Type, statement: Codec<S>) =>
  strictRecordBlock<{ type: Type; statement: S }>({ type: constant(type), statement });

const bareViewChange = messageCodec('VIEW-CHANGE', viewChange);
const complaintCertificate = nullable(listBlock(complaint));

const viewChangeMessage: Codec<ViewChangeMessage> = {
  write(out, { complaints = null, ...message }) {
    bareViewChange.write(out, message);
    complaintCertificate.write(out, complaints);
  },
  read(reader) {
    const message = bareViewChange.read(reader);
    const complaints = complaintCertificate.read(reader);
    return complaints ? { ...message, complaints } : message;
  },
};

export const codec = variant<PbftMessage, 'type'>('type', [
  ['PREPARE', messageCodec('PREPARE', prepare)],
  ['COMMIT', messageCodec('COMMIT', commit)],
  ['CHECKPOINT', messageCodec('CHECKPOINT', checkpoint)],
  ['COMPLAINT', messageCodec('COMPLAINT', complaint)],
  ['VIEW-CHANGE', viewChangeMessage],
  ['NEW-VIEW', messageCodec('NEW-VIEW', boundedNewView)],
]);
