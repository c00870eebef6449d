/** The glossary: the technical terms on the screens, each with a short definition and the lesson that shows it. */
import { splitVerbatim, type TextSegment } from '#ui/base/translation/verbatim.ts';

/** Which glossary applies: `protocols` is the one in this file; an application supplies an index of its own terms. */
export type GlossarySubject = 'protocols' | GlossaryIndex;

interface GlossaryIndex {
  readonly byForm: ReadonlyMap<string, GlossaryEntry>;
  readonly forms: RegExp;
}

export interface GlossaryEntry {
  readonly name: string;
  /** Further forms of the word, besides its plural with an s. */
  readonly also: readonly string[];
  readonly text: string;
  /** The id of the lesson that teaches this term; `null` for a term from an application's own glossary. */
  readonly lesson: string | null;
}

export function glossaryEntry(forms: string, lesson: string | null, text: string): GlossaryEntry {
  const [name = '', ...also] = forms.split(', ');
  return { name, also, lesson, text };
}

export const glossary: readonly GlossaryEntry[] = [
  glossaryEntry(
    'replica',
    'one-list',
    'A replica is one of several running programs that each keep a copy of the same data.',
  ),
  glossaryEntry(
    'log',
    'one-list',
    'A log is a numbered list of commands, which every replica executes in the same order; this method is called state machine replication.',
  ),
  glossaryEntry(
    'entry, entries',
    'one-list',
    'An entry is one line of a log; it is safe from a power cut only after fsync, the system call that waits until it is really on the disk.',
  ),
  glossaryEntry(
    'state machine replication',
    'one-list',
    'In state machine replication, all replicas execute the same commands in the same order, and so have the same state.',
  ),
  glossaryEntry(
    'snapshot',
    'a-new-disk',
    'A snapshot is a copy of the state at one place in the log; it replaces all entries up to there.',
  ),
  glossaryEntry(
    'fsync',
    'power-cut',
    'With the system call fsync, a program waits until its writes are really on the disk.',
  ),
  glossaryEntry(
    'client',
    'no-answer-yet',
    'A client sends a command to the replicas and waits for the answer.',
  ),
  glossaryEntry(
    'cas',
    'four-companies',
    'The command cas (compare and swap) writes a new value only if the key still has the old value.',
  ),
  glossaryEntry(
    'committed',
    'three-of-five',
    'A committed command keeps its place in the log for ever, whoever leads later.',
  ),
  glossaryEntry(
    'acknowledged',
    'no-answer-yet',
    'A command is acknowledged when its client has the answer; it can be committed long before that.',
  ),
  glossaryEntry(
    'commit',
    'trust-nobody',
    'To commit a command is to fix its place in the log for ever; in PBFT, a commit is also the name of the second vote, and it takes a quorum of these.',
  ),
  glossaryEntry(
    'consensus',
    'one-list',
    'Consensus means that several replicas decide the same value, although some of them fail.',
  ),
  glossaryEntry(
    'safety',
    'keep-them-from-deciding',
    'Safety means that nothing wrong ever happens, such as two different decisions for one place in the log.',
  ),
  glossaryEntry(
    'liveness',
    'keep-them-from-deciding',
    'Liveness means that the work goes on: sooner or later, a command is decided.',
  ),
  glossaryEntry(
    'validity',
    'one-liar',
    'Validity means that replicas decide only what was really proposed: in a log, only commands that a client has sent.',
  ),
  glossaryEntry(
    'Byzantine',
    'one-liar',
    'A Byzantine replica may do anything: it can lie, stay silent, or work together with other liars.',
  ),
  glossaryEntry(
    'equivocation, equivocate, equivocates',
    'one-liar',
    'Equivocation is telling different replicas different things where only one is allowed, such as two proposals for one slot.',
  ),
  glossaryEntry(
    'majority, majorities',
    'two-are-left',
    'A majority is more than half of all replicas, so any two majorities share a replica.',
  ),
  glossaryEntry(
    'quorum certificate, QC, QCs',
    'collect-the-votes',
    'A quorum certificate (QC) holds the signed votes of a quorum for one block, so it proves these votes to every replica.',
  ),
  glossaryEntry(
    'quorum',
    'two-are-left',
    'A quorum is a group that is large enough to decide: any two quorums share an honest replica.',
  ),
  glossaryEntry(
    'seat',
    'who-counts',
    'A seat is a place on the list of replicas that may vote; without such a list, one person could vote under many names, which is called a Sybil attack.',
  ),
  glossaryEntry(
    'Sybil attack',
    'who-counts',
    'In a Sybil attack, one person joins under many names, to get many votes.',
  ),
  glossaryEntry('learner', 'who-counts', 'A learner gets a copy of the log, but has no vote yet.'),
  glossaryEntry(
    'epoch',
    'half-a-write',
    'In Zab, an epoch is the time of one leader; in a room’s details, it is the time from one change of the cluster to the next.',
  ),
  glossaryEntry(
    'leader',
    'who-takes-over',
    'The leader is the replica that proposes the order of the commands.',
  ),
  glossaryEntry('follower', 'who-takes-over', 'A follower copies the log of the leader.'),
  glossaryEntry(
    'candidate',
    'who-takes-over',
    'A candidate is a replica that asks the others to make it their leader.',
  ),
  glossaryEntry(
    'term',
    'who-takes-over',
    'A term is a numbered period that begins with an election and has at most one leader.',
  ),
  glossaryEntry(
    'RequestVote',
    'who-takes-over',
    'With RequestVote, a candidate of Raft asks for a vote, and names its term and the end of its log.',
  ),
  glossaryEntry(
    'AppendEntries',
    'copy-and-repair',
    'With AppendEntries, a leader of Raft sends new entries, and names the entry before them; without entries, it is a heartbeat.',
  ),
  glossaryEntry(
    'heartbeat',
    'i-am-healthy',
    'A heartbeat is a small message by which a leader says that it still runs.',
  ),
  glossaryEntry(
    'timeout',
    'keep-them-from-deciding',
    'A timeout is the time that a replica waits before it suspects a failure.',
  ),
  glossaryEntry(
    'no-op',
    'three-of-five',
    'A no-op is an entry without a command: a new leader uses it to finish the work of earlier leaders.',
  ),
  glossaryEntry(
    'partition',
    'both-sides',
    'A partition splits the network into sides that cannot hear each other; if two sides both accept writes, that is called a split brain.',
  ),
  glossaryEntry(
    'split brain',
    'always-open',
    'In a split brain, two sides of a partition both accept writes, so their data contradict each other.',
  ),
  glossaryEntry(
    'lease',
    'the-slow-clock',
    'A lease is a short time in which the followers promise to elect no other leader; it is safe only if all clocks run at nearly the same speed.',
  ),
  glossaryEntry(
    'linearizable',
    'fresh-reads',
    'Answers are linearizable if one single replica could have given them all at those times.',
  ),
  glossaryEntry(
    'view',
    'trust-nobody',
    'A view is a numbered period with one leader; a fixed rule says who leads the next view.',
  ),
  glossaryEntry(
    'VIEW-CHANGE, VIEW-CHANGEs',
    'only-one-saw-it',
    'With VIEW-CHANGE, a replica of PBFT leaves its view, and proves what it has prepared.',
  ),
  glossaryEntry(
    'NEW-VIEW',
    'only-one-saw-it',
    'With NEW-VIEW, the next primary of PBFT shows a quorum of VIEW-CHANGE messages, and proposes again what they have prepared; in HotStuff, it brings the highest certificate of a replica to the next leader.',
  ),
  glossaryEntry(
    'primary',
    'trust-nobody',
    'The primary is the leader of a view: it proposes the order of the commands.',
  ),
  glossaryEntry(
    'backup',
    'trust-nobody',
    'A backup gets the proposals of the primary and votes on them.',
  ),
  glossaryEntry(
    'operation',
    'whose-log',
    'An operation is a command of a client; in Viewstamped Replication, it has its number in the log.',
  ),
  glossaryEntry(
    'label',
    'whose-log',
    'The label of a log is the last view or epoch in which its replica took it over from a leader.',
  ),
  glossaryEntry(
    'recovering',
    'empty-disk',
    'A recovering replica has lost its memory, and takes part in nothing until it has a log again.',
  ),
  glossaryEntry(
    'ballot',
    'whose-value-wins',
    'A ballot is one numbered attempt of one replica to get a value chosen.',
  ),
  glossaryEntry(
    'acceptor',
    'whose-value-wins',
    'An acceptor is a replica that votes for values, unless it has promised a higher ballot.',
  ),
  glossaryEntry(
    'back-off',
    'two-stubborn-proposers',
    'Back-off is a random wait before the next attempt, so that a rival has time to finish.',
  ),
  glossaryEntry(
    'slot',
    'trust-nobody',
    'A slot is a numbered place in the log; the replicas vote on the commands that fill it.',
  ),
  glossaryEntry(
    'PRE-PREPARE',
    'trust-nobody',
    'With PRE-PREPARE, the primary of PBFT proposes commands for one slot of its view.',
  ),
  glossaryEntry(
    'checkpoint',
    'only-one-saw-it',
    'A checkpoint is the state after a certain slot; when a quorum has signed its digest, replicas can forget the messages up to there.',
  ),
  glossaryEntry(
    'prepared',
    'trust-nobody',
    'A proposal is prepared at a replica when that replica knows that a quorum accepts it in this view.',
  ),
  glossaryEntry(
    'signature, signed',
    'trust-nobody',
    'A signature proves who wrote a message: only the owner of the key can make it.',
  ),
  glossaryEntry(
    'convicted',
    'find-the-liar',
    'A replica is convicted when its own signatures prove to everybody that it has lied; the usual lie is equivocation: two different messages where only one is allowed.',
  ),
  glossaryEntry(
    'digest',
    'trust-nobody',
    'A digest is a short number that is computed from data: other data gives another digest.',
  ),
  glossaryEntry(
    'fork',
    'two-ledgers',
    'In a fork, honest replicas have committed different commands at the same place.',
  ),
  glossaryEntry(
    'commander',
    'whom-do-you-believe',
    'The commander is the general who gives the order; it may lie like any other.',
  ),
  glossaryEntry(
    'lieutenant',
    'whom-do-you-believe',
    'A lieutenant is a general who gets the order, and compares it with what the others got.',
  ),
  glossaryEntry(
    'instance',
    'whom-do-you-believe',
    'An instance is one run of a protocol that decides a single value; the next one starts afresh.',
  ),
  glossaryEntry(
    'coin',
    'toss-for-it',
    'A coin is a random choice between two values, which the network cannot foresee.',
  ),
  glossaryEntry(
    'shares',
    'one-coin-for-all',
    'Shares are the parts of one signature: each replica makes its own, and too few tell nothing about the whole.',
  ),
  glossaryEntry(
    'CONF',
    'one-coin-for-all',
    'With CONF, replicas confirm to each other which values they have seen in the votes, before anybody helps to open the coin.',
  ),
  glossaryEntry(
    'batch, batches',
    'nobody-to-slow-down',
    'A batch is a list of commands that travel together; this raises the throughput, which is the number of commands committed per second.',
  ),
  glossaryEntry(
    'common subset',
    'nobody-to-slow-down',
    'The common subset is the set of batches that all replicas take for one slot: at least n − f of the n.',
  ),
  glossaryEntry(
    'height',
    'locked-in',
    'A height is a place in a chain of blocks, counted from its start; each height gets one decision, which may take several rounds or views.',
  ),
  glossaryEntry(
    'prevote, prevoted',
    'locked-in',
    'In Tendermint, a prevote is the first vote of a round: for the proposal, or for nothing.',
  ),
  glossaryEntry(
    'precommit, precommitted',
    'locked-in',
    'In Tendermint, a precommit is the second vote of a round: a quorum of them for one value decides it.',
  ),
  glossaryEntry(
    'nil',
    'locked-in',
    'Nil is a vote for nothing: it lets a round end without a decision.',
  ),
  glossaryEntry(
    'block',
    'is-it-final',
    'A block holds some commands and names the block before it.',
  ),
  glossaryEntry(
    'certificate, certified',
    'collect-the-votes',
    'A certificate holds the signed votes of a quorum for the same proposal.',
  ),
  glossaryEntry(
    'lock, locked on',
    'is-it-final',
    'A replica with a lock on a block or a value votes for no competing one, unless it sees a newer quorum of votes for that one.',
  ),
];

/** Builds the lookup table and the pattern that find `words` in a text. If two forms match, the one listed first wins. */
export function buildGlossaryIndex(words: readonly GlossaryEntry[]): GlossaryIndex {
  const byForm = new Map(
    words.flatMap((one) =>
      [one.name, `${one.name}s`, ...one.also].map((form) => [form.toLowerCase(), one]),
    ),
  );
  const forms = new RegExp(`(?<![\\p{L}-])(${[...byForm.keys()].join('|')})(?![\\p{L}-])`, 'iu');
  return { byForm, forms };
}

const protocolDictionary = buildGlossaryIndex(glossary);

export interface GlossarySegment extends TextSegment {
  readonly word: GlossaryEntry | null;
}

/** Splits `text` at the first use of each word of the glossary, and around names, values and commands. */
export function splitAtGlossaryWords(
  text: string,
  subject: GlossarySubject = 'protocols',
): GlossarySegment[] {
  // Words inside quotation marks are skipped, because they are user input.
  const pieces = text
    .split(/(“[^”]*”)/)
    .flatMap((part) =>
      splitVerbatim(part).flatMap((piece) =>
        part.startsWith('“') ? { ...piece, word: null } : splitAtWords(piece, subject),
      ),
    );
  const words = pieces.map(({ word }) => word);
  return pieces.map((one, i) => (words.indexOf(one.word) === i ? one : { ...one, word: null }));
}

function splitAtWords(
  { text, isVerbatim }: TextSegment,
  subject: GlossarySubject,
): GlossarySegment[] {
  const { byForm, forms } = subject === 'protocols' ? protocolDictionary : subject;
  return (isVerbatim ? [text] : text.split(forms))
    .filter((one) => one !== '')
    .map((one) => ({ text: one, isVerbatim, word: byForm.get(one.toLowerCase()) ?? null }));
}
