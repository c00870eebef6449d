/** What a page accepts as proved: only what it has checked, so nobody is framed. */
import { describe, expect, test } from 'vitest';
import {
  buildEvidence,
  type Accountability,
  type DecisionCertificate,
  type Evidence,
} from '#protocols/shared/kit/evidence/evidence.ts';
import type { Vote } from '#protocols/hotstuff/messages.ts';
import { hotStuff } from '#protocols/hotstuff/protocol.ts';
import { doubleVote, pbftAccountability } from '#protocols/pbft/evidence.ts';
import {
  EvidenceArchive,
  certificatesPerReplicaMax,
} from '#runtime/room/accountability/evidence-archive.ts';
import type { ProvedFork } from '#runtime/forks/proofs.ts';
import { clusterIdOf } from '#runtime/membership/genesis.ts';
import type { RoomMessage } from '#runtime/room/messages.ts';
import type { Signed } from '#protocols/shared/kit/signatures/signed.ts';
import { vote } from '../../protocols/hotstuff/forensic-statements.ts';
import { commit, newView, viewChange } from '../../protocols/pbft/forensic-statements.ts';
import {
  signedBySeat,
  pbftGenesis,
  pbftVerificationContext,
  memberIdOfSeat,
} from '../replay/verify/transcript-fixtures.ts';
import type { MemberId } from '#protocols/shared/contract/ids.ts';
import { nonEmpty, present } from '../../setup/present.ts';

const votes = (signers: readonly number[], name: string, view = 0): DecisionCertificate =>
  signers.map((i) => signedBySeat(i, commit(view, 1, name)));

/** As a replica shows them for slot 1. */
const certificate = (one: unknown) => ({ slot: 1, votes: one });

function doubleVoteOf(i: number): Evidence {
  const parts = [signedBySeat(i, commit(0, 1, 'a')), signedBySeat(i, commit(0, 1, 'b'))];
  const evidence = buildEvidence(doubleVote, parts, pbftVerificationContext);
  if (!evidence) throw new Error('no evidence');
  return evidence;
}

function open(statements: readonly Signed[] = [], rules: Accountability = pbftAccountability) {
  const sent: RoomMessage[] = [];
  const convicted: string[] = [];
  const forks: ProvedFork[] = [];
  const archive = new EvidenceArchive({
    genesis: pbftGenesis,
    cluster: clusterIdOf(pbftGenesis),
    rules,
    broadcast: ({ message }) => sent.push(message),
    wantContents: () => undefined,
    testify: () => Promise.resolve({ slot: null, statements, certificates: [] }),
    convicted: ({ accused }) => convicted.push(accused),
    forked: (fork) => forks.push(fork),
  });
  const settled = () => new Promise((resolve) => setTimeout(resolve));
  return { archive, sent, convicted, forks, settled };
}

const stranger = memberIdOfSeat(0);

describe('evidence', () => {
  test('[V1] is checked, kept and passed on, and reported once', () => {
    const { archive, sent, convicted } = open();
    expect(archive.offer(stranger, doubleVoteOf(3))).toBeNull();
    expect(archive.offer(stranger, doubleVoteOf(3))).toBeNull();
    archive.found(doubleVoteOf(3));
    expect(convicted).toEqual([memberIdOfSeat(3)]);
    expect(sent.map(({ type }) => type)).toEqual(['evidence']);
    expect(archive.gossipItems().map(({ message }) => message)).toEqual(sent);
  });

  test('a seat says once that its own replica holds the evidence that screens show', () => {
    const { archive, sent } = open();
    const shown = doubleVoteOf(3);
    const parts = ['a', 'b'].map((name) => signedBySeat(3, commit(0, 2, name)));
    const later = present(buildEvidence(doubleVote, parts, pbftVerificationContext));
    archive.offer(memberIdOfSeat(0), shown);
    archive.offer(memberIdOfSeat(0), later, { isHeld: true });
    archive.offer(memberIdOfSeat(1), shown, { isHeld: true });
    archive.offer('f'.repeat(32) as MemberId, shown, { isHeld: true });
    archive.held(memberIdOfSeat(2), shown);
    archive.held(memberIdOfSeat(2), shown);
    expect(archive.holdersOf(shown)).toEqual([1, 2].map(memberIdOfSeat));
    expect(sent.map((message) => 'isHeld' in message)).toEqual([false, true]);
  });

  test('[V1] frames nobody: another accused, another claim or a false signature is refused', () => {
    const { archive, sent, convicted } = open();
    const good = doubleVoteOf(3);
    const [first, second] = good.parts;
    const forged = [first, { ...second, signature: first?.signature }];
    expect(archive.offer(stranger, { ...good, accused: memberIdOfSeat(1) })).toContain(
      'not signed by',
    );
    expect(archive.offer(stranger, { ...good, claim: 'did worse' })).toContain('claim');
    expect(archive.offer(stranger, { ...good, parts: forged })).toContain('false signature');
    expect(archive.offer(stranger, { ...good, parts: [first, first] })).toContain('not');
    expect(archive.offer(stranger, 'a rumour')).toContain('form');
    expect([...sent, ...convicted]).toEqual([]);
  });

  test('a member that keeps sending false evidence is ignored; others are not', () => {
    const { archive } = open();
    for (let i = 0; i < 8; i++)
      archive.offer(stranger, { ...doubleVoteOf(3), claim: `claim ${i}` });
    expect(archive.offer(stranger, doubleVoteOf(3))).toContain('too much false evidence');
    expect(archive.offer(memberIdOfSeat(1), doubleVoteOf(3))).toBeNull();
    expect(archive.convictions).toHaveLength(1);
  });
});

describe('two ledgers', () => {
  test('[V2] that decide a slot differently: the evidence names exactly the two liars', async () => {
    const { archive, sent, forks, convicted, settled } = open();
    archive.suspectSlot(1);
    expect(archive.offerDecision(memberIdOfSeat(0), certificate(votes([0, 2, 3], 'a')))).toBeNull();
    expect(sent).toEqual([]);
    expect(archive.offerDecision(memberIdOfSeat(1), certificate(votes([1, 2, 3], 'b')))).toBeNull();
    await settled();
    expect(forks).toMatchObject([{ what: 'slot 1', verdict: { verdict: 'liars' } }]);
    expect(convicted.sort()).toEqual([memberIdOfSeat(2), memberIdOfSeat(3)].sort());
    expect(sent.filter(({ type }) => type === 'fork')).toHaveLength(1);
    expect(archive.gossipItems()).toHaveLength(3);
  });

  test('[V2] a latecomer hears of both at once, and finds the same', async () => {
    const { archive, sent, settled } = open();
    archive.suspectSlot(1);
    archive.offerDecision(memberIdOfSeat(0), certificate(votes([0, 2, 3], 'a')));
    archive.offerDecision(memberIdOfSeat(1), certificate(votes([1, 2, 3], 'b')));
    await settled();
    const late = open();
    const [fork] = sent.filter((message) => message.type === 'fork');
    if (!fork) throw new Error('no fork is told');
    expect(late.archive.offerFork(stranger, fork)).toBeNull();
    await late.settled();
    expect(late.forks).toMatchObject([{ what: 'slot 1', verdict: { verdict: 'liars' } }]);
    expect(late.convicted.sort()).toEqual([memberIdOfSeat(2), memberIdOfSeat(3)].sort());
  });

  test('[V2] of two views, without the NEW-VIEW between: the evidence cannot tell, and says so once', async () => {
    const { archive, forks, convicted, settled } = open();
    archive.suspectSlot(1);
    archive.offerDecision(memberIdOfSeat(0), certificate(votes([0, 2, 3], 'a')));
    archive.offerDecision(memberIdOfSeat(1), certificate(votes([1, 2, 3], 'b', 1)));
    await settled();
    expect(forks).toMatchObject([{ verdict: { verdict: 'cannot tell' } }]);
    expect(convicted).toEqual([]);
  });

  test('[V2, E7] of two views: a replica shows the NEW-VIEW between, and all name the same two', async () => {
    const sides = [votes([0, 2, 3], 'a'), votes([1, 2, 3], 'b', 1)] as const;
    const changes = [1, 2, 3].map((i) => signedBySeat(i, viewChange(1)));
    const between = signedBySeat(1, newView(1, changes, []));
    const knows = open([between]);
    const lacks = open();
    for (const { archive } of [knows, lacks]) {
      archive.suspectSlot(1);
      archive.offerDecision(memberIdOfSeat(0), certificate(sides[0]));
      archive.offerDecision(memberIdOfSeat(1), certificate(sides[1]));
    }
    await knows.settled();
    expect(lacks.convicted).toEqual([]);
    for (const message of nonEmpty(knows.sent.filter((one) => one.type === 'fork'))) {
      expect(lacks.archive.offerFork(memberIdOfSeat(1), message)).toBeNull();
    }
    await lacks.settled();
    expect(lacks.archive.grounds).toEqual([between]);
    for (const { convicted, forks } of [knows, lacks]) {
      expect(forks.at(-1)).toMatchObject({ verdict: { verdict: 'liars' } });
      expect(convicted.sort()).toEqual([memberIdOfSeat(2), memberIdOfSeat(3)].sort());
    }
  });

  test('[V2] evidence that comes while statements are collected starts no second trial', async () => {
    const { archive, forks, settled } = open();
    archive.suspectSlot(1);
    archive.offerDecision(memberIdOfSeat(0), certificate(votes([0, 2, 3], 'a')));
    archive.offerDecision(memberIdOfSeat(1), certificate(votes([1, 2, 3], 'b')));
    archive.found(doubleVoteOf(3));
    await settled();
    expect(forks).toHaveLength(1);
  });

  test('[P9] that agree, or rest on too few or false votes, are no fork', async () => {
    const { archive, forks, settled } = open();
    const few = votes([2, 3], 'b');
    const [one, ...others] = votes([1, 2, 3], 'b');
    const forged = [{ ...one, signature: 'f'.repeat(128) }, ...others];
    archive.suspectSlot(1);
    expect(archive.offerDecision(memberIdOfSeat(0), certificate(votes([0, 2, 3], 'a')))).toBeNull();
    expect(archive.offerDecision(memberIdOfSeat(1), certificate(votes([1, 2, 3], 'a')))).toBeNull();
    expect(archive.offerDecision(memberIdOfSeat(1), certificate(few))).toContain('2 signers');
    expect(archive.offerDecision(memberIdOfSeat(1), certificate(forged))).toContain(
      'false signature',
    );
    expect(archive.offerDecision(memberIdOfSeat(1), certificate({ votes: 3 }))).toContain('form');
    const offerFork = (first: unknown, second: unknown, grounds: unknown = []) =>
      archive.offerFork(stranger, {
        sides: [
          { replica: memberIdOfSeat(0), votes: first },
          { replica: memberIdOfSeat(1), votes: second },
        ],
        grounds,
      });
    expect(offerFork(votes([0, 2, 3], 'a'), few)).toContain('2 signers');
    expect(offerFork(votes([0, 2, 3], 'a'), votes([1, 2, 3], 'a'))).toContain('not contradict');
    expect(
      offerFork(votes([0, 2, 3], 'a'), votes([1, 2, 3], 'b'), [
        { ...signedBySeat(1, viewChange(1)), signature: 'f'.repeat(128) },
      ]),
    ).toContain('sig');
    await settled();
    expect([archive.fork, forks]).toEqual([null, []]);
  });

  test('votes that nobody asked for are not kept', async () => {
    const { archive, forks, settled } = open();
    archive.offerDecision(memberIdOfSeat(0), certificate(votes([0, 2, 3], 'a')));
    archive.suspectSlot(1);
    archive.offerDecision(memberIdOfSeat(1), certificate(votes([1, 2, 3], 'b')));
    await settled();
    expect(forks).toEqual([]);
  });

  describe('where a block is decided by several certificates', () => {
    const chained = hotStuff.accountability ?? undefined;
    const certified = (signers: readonly number[], body: Vote): DecisionCertificate =>
      signers.map((i) => signedBySeat(i, body));
    const ours = [vote(5, 'a'), vote(6, 'b'), vote(7, 'c')].map((body) =>
      certified([0, 2, 3], body),
    );
    const theirs = [vote(9, 'x', 4), vote(10, 'y'), vote(11, 'z')].map((body) =>
      certified([1, 2, 3], body),
    );

    test('[E10, V2] each is compared with each: one contradiction is enough', async () => {
      const { archive, forks, convicted, settled } = open([], chained);
      archive.suspectSlot(1);
      for (const one of ours)
        expect(archive.offerDecision(memberIdOfSeat(0), certificate(one))).toBeNull();
      for (const one of theirs)
        expect(archive.offerDecision(memberIdOfSeat(1), certificate(one))).toBeNull();
      await settled();
      expect(forks).toMatchObject([{ what: 'view 5', verdict: { verdict: 'liars' } }]);
      expect(forks[0]?.sides.map(({ replica }) => replica)).toEqual([
        memberIdOfSeat(0),
        memberIdOfSeat(1),
      ]);
      expect(convicted.sort()).toEqual([memberIdOfSeat(2), memberIdOfSeat(3)].sort());
    });

    test('[V2] a replica that shows both sides is no fork: that needs the ledgers of two replicas', async () => {
      const { archive, forks, settled } = open([], chained);
      archive.suspectSlot(1);
      for (const one of [...ours, ...theirs])
        archive.offerDecision(memberIdOfSeat(2), certificate(one));
      await settled();
      expect(forks).toEqual([]);
      for (const one of ours) archive.offerDecision(memberIdOfSeat(0), certificate(one));
      await settled();
      expect(forks[0]?.sides.map(({ replica }) => replica)).toEqual([
        memberIdOfSeat(2),
        memberIdOfSeat(0),
      ]);
      expect(forks[0]?.sides.map(({ votes }) => votes)).toEqual([theirs[0], ours[2]]);
    });

    test('[K11] a replica that shows ever more of them for one slot is ignored', async () => {
      const { archive, forks, settled } = open([], chained);
      archive.suspectSlot(1);
      for (let i = 0; i < certificatesPerReplicaMax; i++) {
        archive.offerDecision(
          memberIdOfSeat(0),
          certificate(certified([0, 2, 3], vote(100 + i, 'q'))),
        );
      }
      for (const one of ours) archive.offerDecision(memberIdOfSeat(0), certificate(one));
      for (const one of theirs) archive.offerDecision(memberIdOfSeat(1), certificate(one));
      await settled();
      expect(forks).toEqual([]);
    });
  });
});
