/**
 * The binary form of the messages that every replica sends to every other, and of the NEW-VIEW, which repeats them. They
 * are nearly all of a large cluster's bytes. The other messages travel as JSON.
 */
import { limits } from '#protocols/shared/contract/limits.ts';
import {
  constantCodec,
  hexCodec,
  varintCodec,
  listCodec,
  nullableCodec,
  strictRecordCodec,
  variantCodec,
} from '#protocols/shared/kit/encoding/binary-blocks.ts';
import type { Codec } from '#protocols/shared/kit/encoding/binary.ts';
import { signedCodec } from '#protocols/shared/kit/signatures/signed-blocks.ts';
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

const digestCodec = hexCodec(32);
const slotFieldCodecs = { view: varintCodec, n: varintCodec, digest: digestCodec };

const prePrepareCodec = signedCodec(
  strictRecordCodec<PrePrepare>({ kind: constantCodec('PRE-PREPARE'), ...slotFieldCodecs }),
);
const prepareCodec = signedCodec(
  strictRecordCodec<Prepare>({ kind: constantCodec('PREPARE'), ...slotFieldCodecs }),
);
const commitCodec = signedCodec(
  strictRecordCodec<Commit>({ kind: constantCodec('COMMIT'), ...slotFieldCodecs }),
);
const checkpointCodec = signedCodec(
  strictRecordCodec<Checkpoint>({
    kind: constantCodec('CHECKPOINT'),
    n: varintCodec,
    digest: digestCodec,
  }),
);
const complaintCodec = signedCodec(
  strictRecordCodec<Complaint>({ kind: constantCodec('COMPLAINT'), view: varintCodec }),
);

const viewChangeCodec = signedCodec(
  strictRecordCodec<ViewChange>({
    kind: constantCodec('VIEW-CHANGE'),
    view: varintCodec,
    stable: varintCodec,
    checkpoints: listCodec(checkpointCodec),
    prepared: listCodec(
      strictRecordCodec<PreparedCertificate>({
        prePrepare: prePrepareCodec,
        prepares: listCodec(prepareCodec),
      }),
    ),
  }),
);

const newViewCodec = signedCodec(
  strictRecordCodec<NewView>({
    kind: constantCodec('NEW-VIEW'),
    view: varintCodec,
    viewChanges: listCodec(viewChangeCodec),
    prePrepares: listCodec(prePrepareCodec),
  }),
);

/** A NEW-VIEW may become evidence, which travels as JSON. So it must fit one message in that form too. */
const boundedNewViewCodec: typeof newViewCodec = {
  write: (out, statement) => newViewCodec.write(out, statement),
  read(reader) {
    const statement = newViewCodec.read(reader);
    if (JSON.stringify(statement).length > limits.messageBytesMax) reader.fail('too large');
    return statement;
  },
};

const messageCodec = <const Type extends string, S>(type: Type, statement: Codec<S>) =>
  strictRecordCodec<{ type: Type; statement: S }>({ type: constantCodec(type), statement });

const bareViewChangeCodec = messageCodec('VIEW-CHANGE', viewChangeCodec);
const complaintsCodec = nullableCodec(listCodec(complaintCodec));

const viewChangeMessageCodec: Codec<ViewChangeMessage> = {
  write(out, { complaints = null, ...message }) {
    bareViewChangeCodec.write(out, message);
    complaintsCodec.write(out, complaints);
  },
  read(reader) {
    const message = bareViewChangeCodec.read(reader);
    const complaints = complaintsCodec.read(reader);
    return complaints ? { ...message, complaints } : message;
  },
};

export const codec = variantCodec<PbftMessage, 'type'>('type', [
  ['PREPARE', messageCodec('PREPARE', prepareCodec)],
  ['COMMIT', messageCodec('COMMIT', commitCodec)],
  ['CHECKPOINT', messageCodec('CHECKPOINT', checkpointCodec)],
  ['COMPLAINT', messageCodec('COMPLAINT', complaintCodec)],
  ['VIEW-CHANGE', viewChangeMessageCodec],
  ['NEW-VIEW', messageCodec('NEW-VIEW', boundedNewViewCodec)],
]);
