/** Reads what screens say about liars, and checks what they export. */
import { expect } from 'vitest';
import { rosterNameOf } from '#runtime/replay/verify/genesis-line.ts';
import { checkTranscript } from '#runtime/replay/verify/transcript.ts';
import { present } from '../../../setup/present.ts';
import type { SimulatedRoom } from '../../simulated-room.ts';
import type { Person } from '../../person.ts';
import { convictedNamesOn, sessionOf, viewOf } from './screen.ts';
import { expectOnScreens, screenWaitMsMax, waitFor } from './story.ts';

export const forensicsOn = (viewer: Person) => present(viewOf(viewer).forensics);

/** How many replicas have declared a fault, and how many liars the cluster tolerates. */
export function faultBudgetOn(viewer: Person) {
  const { declared, f } = forensicsOn(viewer).budget;
  return { declared: declared.length, f };
}

/** The lies of this person's own replica. */
export const ownLiarViewOn = (viewer: Person) => present(forensicsOn(viewer).liar);

/** The declared faults: `Ben lies (G2)`. */
export const declaredFaultsOn = (viewer: Person): string[] =>
  forensicsOn(viewer).budget.declared.map(({ name, what }) => `${name} ${what}`);

/** The convictions, sorted: `E1: Ben`. */
export const evidenceOn = (viewer: Person): string[] =>
  forensicsOn(viewer)
    .convictions.map(({ kind, name }) => `${kind}: ${name}`)
    .sort();

/** Exports what was signed, as *Save what was signed* does. */
export function saveTranscript(room: SimulatedRoom, owner: Person): Promise<string> {
  const { forensics, config } = sessionOf(owner);
  let text: string | null = null;
  void forensics.transcript(present(config.store.newest)).then((saved) => (text = saved));
  return waitFor(room, screenWaitMsMax, (): string | null => text);
}

/** Saves the transcript, and checks it as `npm run synod -- verify` does. All lines must be valid. */
export async function verifyTranscript(room: SimulatedRoom, owner: Person) {
  const lines = (await saveTranscript(room, owner)).trimEnd().split('\n');
  const { opening, problems, convictions, forks } = checkTranscript(lines);
  expect(problems).toEqual([]);
  const named = (id: string): string => rosterNameOf(present(opening), id);
  return {
    lines: lines.length,
    convictions: convictions.map(({ kind, accused }) => `${kind}: ${named(accused)}`).sort(),
    forks: forks.map(({ what, verdict }) => ({
      what,
      liars: verdict.evidence.map(({ accused }) => named(accused)).sort(),
    })),
  };
}

/**
 * Waits until all `viewers` show the ledgers of two holders, and evidence that names exactly `liars`. The transcript of
 * the first must prove the same. Resolves to the place that was decided twice: `slot 1`.
 */
export async function expectFork(
  room: SimulatedRoom,
  viewers: readonly Person[],
  liars: readonly Person[],
): Promise<string> {
  const names = liars.map(({ name }) => name).sort();
  const look = (viewer: Person) => {
    const { fork } = forensicsOn(viewer);
    const holders = new Set(fork?.ledgers.map(({ holder }) => holder)).size;
    return { holders, named: fork?.liars.toSorted(), convicted: convictedNamesOn(viewer) };
  };
  await expectOnScreens(room, viewers, look, { holders: 2, named: names, convicted: names });
  const [fork] = (await verifyTranscript(room, present(viewers[0]))).forks;
  expect(present(fork).liars).toEqual(names);
  return present(fork).what;
}
