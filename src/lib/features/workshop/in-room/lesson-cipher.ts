/**
 * Encrypts the cards, reports and votes of a lesson between two members, so that the tabs that forward them cannot read
 * them. Both ends derive one key from their identities by X25519.
 */
import { xchacha20poly1305 } from '@noble/ciphers/chacha.js';
import { managedNonce } from '@noble/ciphers/utils.js';
import { hkdf } from '@noble/hashes/hkdf.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, hexToBytes, utf8ToBytes } from '@noble/hashes/utils.js';
import { deflateSync, inflateSync } from 'fflate';
import * as v from 'valibot';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { sharedSecretOf } from '#runtime/host/crypto/key-agreement.ts';
import { agendaSchema, type Agenda } from '#features/workshop/lessons/agenda/agenda.ts';
import { ballotsSchema, type StoredBallots } from '#features/workshop/lessons/votes/ballots.ts';
import {
  versionedCommandSchema,
  type VersionedCommand,
} from '#features/workshop/lessons/runner/commands.ts';
import {
  lessonLimits,
  lessonReportSchema,
  lessonRoles,
  type LessonReport,
  type LessonRole,
} from '#features/workshop/lessons/messages.ts';
import type { OwnAudienceVotes, AudienceVote } from '#runtime/hall/content.ts';
import type { Identity } from '#runtime/room/seats/identity.ts';
import type { Platform } from '#runtime/platform/platform.ts';

/** The size limit for decompressed data. The largest possible ballots and the longest agenda fit within it. */
const unpackedBytesMax = 3_000_000;

const textOf = (bytes: Uint8Array | null): string | null =>
  bytes && new TextDecoder().decode(bytes);

function parsed<T>(schema: v.GenericSchema<unknown, T>, bytes: Uint8Array | null): T | null {
  const result = v.safeParse(v.pipe(v.string(), v.parseJson(), schema), textOf(bytes));
  return result.success ? result.output : null;
}

const cipherOf = (randomBytes: Platform['randomBytes']) =>
  managedNonce(xchacha20poly1305, (length = 24) => randomBytes(length));

export class LessonCipher {
  readonly #cipher: ReturnType<typeof cipherOf>;
  readonly #own: Identity;
  readonly #keyOf: (member: MemberId) => Uint8Array | null;
  readonly #shared = new Map<MemberId, Uint8Array>();

  /** @param keyOf returns a member's public key, or `null` until the member has proved that it owns the key */
  constructor(
    { randomBytes }: Pick<Platform, 'randomBytes'>,
    own: Identity,
    keyOf: (member: MemberId) => Uint8Array | null,
  ) {
    this.#cipher = cipherOf(randomBytes);
    this.#own = own;
    this.#keyOf = keyOf;
  }

  /** Encrypts a secret role for `to`. Returns `null` while the key of `to` is unknown. */
  sealCard(to: MemberId, role: LessonRole): string | null {
    return this.#seal(to, utf8ToBytes(role));
  }

  /** Decrypts a secret role. Returns `null` unless `from` has encrypted it for this member. */
  openCard(from: MemberId, sealed: string): LessonRole | null {
    const text = textOf(this.#open(from, sealed));
    return lessonRoles.find((role) => role === text) ?? null;
  }

  /** Encrypts a report, padded to a fixed length. The oldest events are dropped until the report fits. */
  sealReport(to: MemberId, report: LessonReport): string | null {
    const { sealedReportBytes } = lessonLimits;
    const { replica } = report;
    const text = JSON.stringify(report);
    if (text.length <= sealedReportBytes || !replica?.notes.length)
      return this.#seal(to, utf8ToBytes(text.padEnd(sealedReportBytes)));
    return this.sealReport(to, {
      ...report,
      replica: { ...replica, notes: replica.notes.slice(1) },
    });
  }

  /** Decrypts a report. Returns `null` unless it is well-formed and `from` has encrypted it for this member. */
  openReport(from: MemberId, sealed: string): LessonReport | null {
    return parsed(lessonReportSchema, this.#open(from, sealed));
  }

  /** Encrypts a vote or its confirmation, padded to a fixed length so that the size reveals nothing. */
  sealVote(to: MemberId, vote: AudienceVote | OwnAudienceVotes): string | null {
    return this.#seal(to, utf8ToBytes(JSON.stringify(vote).padEnd(lessonLimits.sealedVoteBytes)));
  }

  /** Decrypts a vote or confirmation. `null` unless `from` has encrypted it for this member and it fits `schema`. */
  openVote<T>(from: MemberId, sealed: string, schema: v.GenericSchema<unknown, T>): T | null {
    return parsed(schema, this.#open(from, sealed));
  }

  sealBallots(to: MemberId, ballots: StoredBallots): string | null {
    return this.#sealPacked(to, ballots);
  }

  openBallots(from: MemberId, sealed: string): StoredBallots | null {
    return this.#openPacked(from, sealed, ballotsSchema);
  }

  sealAgenda(to: MemberId, agenda: Agenda): string | null {
    return this.#sealPacked(to, agenda);
  }

  openAgenda(from: MemberId, sealed: string): Agenda | null {
    return this.#openPacked(from, sealed, agendaSchema);
  }

  sealCommand(to: MemberId, sent: VersionedCommand): string | null {
    return this.#sealPacked(to, sent);
  }

  openCommand(from: MemberId, sealed: string): VersionedCommand | null {
    return this.#openPacked(from, sealed, versionedCommandSchema);
  }

  #sealPacked(to: MemberId, data: object): string | null {
    return this.#seal(to, deflateSync(utf8ToBytes(JSON.stringify(data)), { level: 1 }));
  }

  #openPacked<T>(from: MemberId, sealed: string, schema: v.GenericSchema<unknown, T>): T | null {
    const packed = this.#open(from, sealed);
    try {
      const bytes = packed && inflateSync(packed, { out: new Uint8Array(unpackedBytesMax) });
      return parsed(schema, bytes);
    } catch {
      return null;
    }
  }

  #seal(to: MemberId, bytes: Uint8Array): string | null {
    const key = this.#sharedWith(to);
    return key && bytesToHex(this.#cipher(key).encrypt(bytes));
  }

  #open(from: MemberId, sealed: string): Uint8Array | null {
    const key = this.#sharedWith(from);
    try {
      return key && this.#cipher(key).decrypt(hexToBytes(sealed));
    } catch {
      return null;
    }
  }

  /** Derives and caches the key shared with `other`. Links and relays have already refused keys of small order. */
  #sharedWith(other: MemberId): Uint8Array | null {
    const known = this.#shared.get(other);
    if (known) return known;
    const publicKey = other === this.#own.id ? this.#own.publicKey : this.#keyOf(other);
    const secret = publicKey && sharedSecretOf(this.#own.secretKey, publicKey);
    if (!secret) return null;
    const key = hkdf(sha256, secret, undefined, utf8ToBytes('synod/lesson/1'), 32);
    this.#shared.set(other, key);
    return key;
  }
}
