import { describe, expect, test } from 'vitest';
import { mapPeers } from '#protocols/shared/checking/desk-act.ts';
import { lastActText } from '#ui/panels/desk/desk-text.ts';
import { seatFixture } from '../../../cluster/model/fixtures.ts';
import { describeDesk } from '#runtime/tab/describe-desk.ts';
import { mapUntrustedText } from '#runtime/room/moderation/schema-walk.ts';
import {
  emptyDraft,
  prepareCommandOf,
  previewOf,
  tickedReceiversOf,
  sendCommandsOf,
  signingText,
  draftLabelsOf,
  withReceiversInTurn,
  wordPathOf,
} from '#ui/panels/desk/message/draft.ts';
import { convictionOver, reactionsTo } from '#ui/panels/desk/message/reactions.ts';
import {
  deskCluster,
  number,
  pathOf,
  signer,
  word,
} from '../../../../runtime/desk/desk-cluster.ts';
import { present } from '../../../../setup/present.ts';

const names = ['Ana', 'Ben', 'Cleo', 'Dan'];
const machineOf = (id) => parseInt(id, 16);
const nameOf = (id) => names[machineOf(id)];
const draftOf = (changes, chosen = {}) => ({ ...emptyDraft, changes, chosen });

/** What the screen has of the row `id` at the desk of `machine`. */
function open(cluster, machine, { id }) {
  const { protocol, simulation } = cluster;
  const voters = simulation.machines.map(({ self }) => self);
  const editor = { protocol, self: voters[machine], voters };
  const scene = { waiting: [], waitingOmitted: 0, timers: [], opened: id, mayEdit: true };
  const desk = () => describeDesk(cluster.state(machine), scene, editor);
  const row = () => present(desk().rows.find((one) => one.id === id));
  const opened = present(desk().opened);
  const act = (command) => cluster.act(machine, mapPeers(command, machineOf));
  return {
    row,
    act,
    lastAct: () => lastActText(desk(), row(), nameOf),
    voters,
    wordPath: wordPathOf(opened, editor),
    preview: (changes) => previewOf(opened, draftOf(changes), editor),
    signing: (changes) =>
      signingText(previewOf(opened, draftOf(changes), editor), protocol, nameOf),
    send: (draft) => sendCommandsOf(draft, row()).forEach(act),
    reactions: ({ moderate = (_, data) => data, preparedAfter = null, seats = [] } = {}) =>
      reactionsTo(
        row(),
        desk(),
        { protocol, nameOf, moderate, self: editor.self, seats },
        preparedAfter,
      ).map(({ to, verdict, version, text, rule }) =>
        [to.map(nameOf).sort().join(), verdict, version.text, text, rule ?? ''].join(' | '),
      ),
  };
}

async function heldProposal(name, kind) {
  const cluster = await deskCluster(name);
  const { leader } = cluster;
  cluster.stopAt(leader, 'out', kind);
  cluster.write(leader, 'soup');
  return { cluster, ...open(cluster, leader, cluster.state(leader).held[0]) };
}

describe('an edit at the desk', () => {
  test('one word and one press send two versions, and each receiver says what it did', async () => {
    const held = await heldProposal('pbft', 'PRE-PREPARE');
    const changes = [word('batch.0', ' sushi ')];
    expect(held.signing(changes)).toBe('Your key signs both. That can convict you.');
    expect(held.preview(changes).digest).not.toBeNull();
    expect(draftLabelsOf(draftOf(changes), held.row(), [])).toMatchObject({
      original: { text: 'soup' },
      edited: { text: 'sushi' },
    });
    held.send(draftOf(changes));
    expect(held.reactions()).toEqual([
      'Dan | accepted | sushi | Then sent PREPARE. | ',
      'Ben,Cleo | accepted | soup | Then sent PREPARE. | ',
    ]);
    held.send(draftOf([word('batch.0', 'rice')]));
    expect(held.reactions().at(-1)).toMatch(/^Dan \| refused \| rice \| It refuses .* \| P5$/);
  });

  test.each([
    ['raft', 'AppendEntries', 'entries.0.request'],
    ['hotstuff', 'PROPOSAL', 'block.batch.0'],
    ['tendermint', 'PROPOSAL', 'batch.0'],
  ])('%s: the word has its place in %s', async (name, kind, path) => {
    expect((await heldProposal(name, kind)).wordPath).toEqual(pathOf(path));
  });

  test('the true message to its true receivers is no lie, and to others it is one', async () => {
    const held = await heldProposal('pbft', 'PRE-PREPARE');
    const [, ben, cleo, dan] = held.voters;
    const { id } = held.row();
    held.send(draftOf([], { original: [ben] }));
    expect(sendCommandsOf(draftOf([], { original: [ben, cleo] }), held.row())).toEqual([
      { type: 'deliver', ids: [id], to: [cleo] },
      { type: 'repeat', ids: [id], to: [ben] },
    ]);
    const incoming = { ...held.row(), direction: 'in', peers: [ben], heldFor: [ben] } as const;
    expect(sendCommandsOf(draftOf([], { original: [dan] }), incoming)).toMatchObject([
      { type: 'send' },
    ]);
    expect(tickedReceiversOf(draftOf([word('batch.0', 'x')]), incoming)).toEqual({
      original: [],
      edited: [],
    });
  });

  test('by default the edit goes to the replica before its sender, never to the next leader', async () => {
    const { row, voters } = await heldProposal('pbft', 'PRE-PREPARE');
    const [ana, ben, cleo, dan] = voters;
    const held = { ...row(), heldFor: [ana, ben, dan] };
    const ordered = withReceiversInTurn(held, { self: cleo, voters });
    expect(tickedReceiversOf(draftOf([word('batch.0', 'x')]), ordered)).toEqual({
      original: [dan, ana],
      edited: [ben],
    });
  });

  test('an edit that cannot be sent says why', async () => {
    const { preview } = await heldProposal('pbft', 'PRE-PREPARE');
    const errorOf = (change) => preview([change]).error;
    expect(errorOf(number('statement.body.n', NaN))).toBe('Type a whole number.');
    expect(errorOf(number('statement.body.n', 0))).toMatch(/statement.body.n cannot be 0/);
    expect(errorOf(word('batch.0', 'x'.repeat(41)))).toBe('This word cannot be sent.');
  });

  test('a prepared edit leaves nobody out, and its reactions stand under the earlier message', async () => {
    const cluster = await deskCluster('pbft');
    const old = open(cluster, 0, cluster.last(0, 'PRE-PREPARE'));
    old.act(prepareCommandOf(draftOf([word('batch.0', 'sushi')]), old.row(), old.voters.slice(1)));
    cluster.write(0, 'soup');
    expect(old.reactions()).toEqual([]);
    expect(old.reactions({ preparedAfter: 0 })).toEqual([
      'Dan | accepted | sushi | Then sent PREPARE. | ',
      'Ben,Cleo | accepted | soup | Then sent PREPARE. | ',
    ]);
  });
});

test('a drop and a repeat say what they did, and a repeated message is no longer dropped', async () => {
  const { cluster, row, lastAct } = await heldProposal('pbft', 'PRE-PREPARE');
  // The core would send the message again within seconds.
  const act = (command) => cluster.act(cluster.leader, command, 5);
  const ids = [row().id];
  act({ type: 'drop', ids });
  expect([row().state, lastAct()]).toEqual(['dropped', 'Dropped for Ben, Cleo and Dan.']);
  act({ type: 'repeat', ids });
  act({ type: 'repeat', ids });
  expect([row().state, lastAct()]).toEqual(['passed', 'Repeated to Ben, Cleo and Dan, 2 times.']);
});

describe('a reaction', () => {
  test('names the command that was executed, which need not be that of the message', async () => {
    const cluster = await deskCluster('raft');
    const { leader, others } = cluster;
    cluster.stopAt(leader, 'out', 'AppendEntries', 'Heartbeat');
    cluster.write(leader, 'soup');
    const row = cluster.state(leader).held.find(({ kind }) => kind === 'AppendEntries');
    const held = open(cluster, leader, row);
    const edited = [held.voters[others[0]]];
    held.send(draftOf([number('leaderCommit', 9)], { original: [], edited }));
    expect(held.reactions()).toEqual([expect.stringContaining('Then executed “soup”')]);
  });

  test('of a crashed receiver says that it is down', async () => {
    const held = await heldProposal('pbft', 'PRE-PREPARE');
    held.cluster.step({ type: 'crash', machine: 3, write: 'lost' });
    held.send(draftOf([word('batch.0', 'sushi')]));
    const seats = [seatFixture(3, { id: held.voters[3], condition: 'crashed' })];
    expect(held.reactions({ seats })).toContain('Dan | unknown | sushi | It is down. | ');
  });

  test('names only the conviction of the sender for this message', () => {
    const over = (accused, digest) => ({
      accused,
      statements: [{ kind: 'PREPARE', subject: { digest } }],
    });
    const convictions = [over('ben', 'd1'), over('ana', 'd2'), over('ana', 'd1')];
    expect(convictionOver({ kind: 'PREPARE', digests: ['d1'] }, 'ana', convictions)).toBe(
      convictions[2],
    );
    expect(convictionOver({ kind: 'COMMIT', digests: ['d1'] }, 'ana', convictions)).toBeUndefined();
  });

  test('to a forged vote is a refusal of its signature', async () => {
    const cluster = await deskCluster('pbft');
    const vote = open(cluster, 0, cluster.last(0, 'COMMIT'));
    const changes = [signer(vote.voters[1]), number('statement.body.n', 2)];
    expect(vote.signing(changes)).toBe('Your key cannot sign for Ben.');
    vote.send(draftOf(changes));
    expect(vote.reactions()).toEqual([
      'Dan | refused | the edit | A signature is invalid, so its protocol never saw the message. | K9',
    ]);
  });

  test('has a reason and a rule, also if the list of events has no sentence for it', async () => {
    const cluster = await deskCluster('pbft');
    const proposal = open(cluster, 0, cluster.last(0, 'PRE-PREPARE'));
    proposal.send(draftOf([number('statement.body.view', 4), number('statement.body.n', 9000)]));
    expect(proposal.reactions()).toEqual([
      expect.stringMatching(/^Dan \| refused \| the edit \| It is in another view\..* \| P5$/),
    ]);
  });

  test('[R2] to an old term is a refusal, whose note passes moderation', async () => {
    const cluster = await deskCluster('raft');
    const { leader } = cluster;
    const beat = open(cluster, leader, cluster.last(leader, 'Heartbeat'));
    const changes = [number('term', 0), number('prevLogTerm', 0), number('prevLogIndex', 0)];
    expect(beat.wordPath).toBeNull();
    expect(beat.signing(changes)).toBe('Raft signs nothing, so nobody can prove a lie.');
    beat.send(draftOf(changes));
    expect(beat.reactions()).toEqual([
      expect.stringMatching(
        /refused \| the edit \| .* leads a term that is over\. Then sent .* \| R2$/,
      ),
    ]);
    // [T6] Both the notes and the names of the answers pass moderation.
    const moderate = (schema, data) =>
      data.note ? { ...data, reason: 'no-match' } : mapUntrustedText(schema, data, () => 'hidden');
    expect(beat.reactions({ moderate })[0]).toMatch(/it lacks the entry.* Then sent hidden\./);
  });

  test('to an entry that Raft ignores is an answer without a change; a crashed replica gives none', async () => {
    const cluster = await deskCluster('raft');
    const { leader, others } = cluster;
    const append = open(cluster, leader, cluster.last(leader, 'AppendEntries'));
    const [first, second] = others.map((i) => append.voters[i]);
    cluster.step({ type: 'crash', machine: others[1] });
    append.send(draftOf([word('entries.0.request', 'sushi')], { edited: [first, second] }));
    expect(append.reactions()).toEqual([
      `${nameOf(first)} | unchanged | sushi | Then sent AppendEntriesResponse. | `,
      `${nameOf(second)} | unknown | sushi |  | `,
    ]);
  });
});
