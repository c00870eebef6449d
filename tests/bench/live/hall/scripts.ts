/** Scripted guests of a hall. Each has the product's own client and `HallGuest`, over a real socket. */
import { bytesToHex } from '@noble/hashes/utils.js';
import { WebSocket as NodeWebSocket } from 'ws';
import type { MemberId } from '#protocols/contract/ids.ts';
import { signalPath } from '#signaling/rules/messages.ts';
import { HallGuest, type HallGuestState } from '#lib/hall/guest.ts';
import type { HallStore } from '#lib/hall/line.ts';
import type { HelloSigner } from '#lib/mesh/hello.ts';
import { SignalingClient } from '#lib/room/entry/signaling-client.ts';
import { overWebSocket, type OpenSignalingLine } from '#lib/room/entry/signaling-line.ts';
import { createIdentity, createSigner, type Identity } from '#lib/room/seats/identity.ts';
import { PlainClock } from '#lib/tab/clock.ts';

export interface HallAddress {
  /** Of the page, without a final slash. */
  readonly url: string;
  readonly code: string;
  readonly founder: MemberId;
  /** Of the build that the room runs. */
  readonly version: string;
}

/** Code that was not built names no version, and the room would refuse it. */
function lineTo({ url, version }: HallAddress): OpenSignalingLine {
  const address = url.replace('http', 'ws') + signalPath;
  const open = overWebSocket((query) => new NodeWebSocket(address + query) as unknown as WebSocket);
  return (entry, events) => {
    const line = open(entry, events);
    const named = (text: string): string => text.replace('"version":""', `"version":"${version}"`);
    return { ...line, send: (data) => line.send(typeof data === 'string' ? named(data) : data) };
  };
}

function memoryStore(): HallStore {
  const records = new Map<string, unknown>();
  return {
    get: (key) => Promise.resolve({ ok: true, value: records.get(key) }),
    put: (key, value) => Promise.resolve(records.set(key, value)),
  };
}

export class ScriptedGuest {
  /** When the host first answered it, in ms since 1970. */
  inAt: number | null = null;
  /** By the text of a question: when it first came, in ms since 1970. */
  readonly askedAt = new Map<string, number>();
  /** The ids of its writes that the cluster has answered. */
  readonly answered = new Set<number>();
  readonly #store = memoryStore();
  #page: { readonly line: SignalingClient; readonly guest: HallGuest } | null = null;

  private constructor(
    private readonly room: HallAddress,
    private readonly name: string,
    private readonly identity: Identity,
    private readonly signer: HelloSigner,
  ) {}

  static async create(room: HallAddress, name: string): Promise<ScriptedGuest> {
    const identity = createIdentity();
    return new ScriptedGuest(room, name, identity, await createSigner(identity));
  }

  /** `null` while it is away. */
  get state(): HallGuestState | null {
    return this.#page?.guest.state ?? null;
  }

  /** Enters, or comes back as after a reload: with its key and its stored records, and nothing else. */
  enter(): void {
    const { room, name, identity, signer } = this;
    const clock = new PlainClock();
    const member = { id: identity.id, name, publicKey: bytesToHex(identity.publicKey) };
    const open = lineTo(room);
    const line = new SignalingClient({ open, member, signer, clock, order: () => null });
    const guest = new HallGuest({ line, identity, clock, store: this.#store });
    guest.onChange(() => this.#note(guest.state));
    this.#page = { line, guest };
    const { code, founder } = room;
    line.enter(
      this.inAt === null ? { type: 'join', code, founder } : { type: 'resume', code, founder },
    );
  }

  /** As a tab that is closed. */
  leave(): void {
    this.#page?.guest.close();
    this.#page?.line.close();
    this.#page = null;
  }

  /** Returns whether it has this question, and so has voted. */
  vote(text: string, answer: number): boolean {
    const question = this.state?.view.lesson?.question;
    if (question?.text !== text) return false;
    this.#page?.guest.vote({ turn: question.turn, answer });
    return true;
  }

  /** Writes if its quota allows that now. */
  write(): void {
    if (performance.now() < (this.state?.writeAt ?? Infinity)) return;
    this.#page?.guest.write({ key: this.name.replace(' ', ''), value: String(Date.now()) });
  }

  #note({ isHostHeard, name, view, writes }: HallGuestState): void {
    if (isHostHeard && name !== '') this.inAt ??= Date.now();
    const text = view.lesson?.question?.text;
    if (text !== undefined && !this.askedAt.has(text)) this.askedAt.set(text, Date.now());
    for (const { id, outcome } of writes) if (outcome.type === 'answered') this.answered.add(id);
  }
}
