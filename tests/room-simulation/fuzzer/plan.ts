/** What a seed stands for: a room, and the careless acts of its people. */
import {
  defaultRoomSwitches,
  protocolNamed,
  roomProtocolNames,
  seatsForOneFault,
  type RoomProtocolName,
} from '#protocols/registry.ts';
import { SeededRandom } from '#runtime/simulator/random.ts';
import { isSame } from '#protocols/shared/kit/same.ts';
import { BadArgumentsError } from '#cli/command-support.ts';
import { parseIntegerOption, parseChoiceOption } from '#cli/options.ts';
import { personNames, type RoomSetup } from '../simulated-room.ts';
import { defaultDeviceTraits, type DeviceTraits } from '../world/device.ts';
import { venueNames, type VenueName } from '../world/venue.ts';
import { fuzzPeopleMax, randomDeviceTraits } from './acts/devices.ts';
import {
  experimentActionNames,
  fuzzActionNames,
  fuzzActions,
  groupActionNames,
  rudeActionNames,
  scriptActionNames,
  type FuzzActionName,
} from './acts/index.ts';
import { formatScriptSetup, parseScriptSetup, type ScriptSetup } from './script/script-setup.ts';

const mainProtocols: readonly RoomProtocolName[] = ['raft', 'pbft', 'hotstuff'];
const otherProtocols = roomProtocolNames.filter((name) => !mainProtocols.includes(name));

/** Pauses after a step, in ms. The long ones outlast the time limits of links and orders. */
const pauses = [
  50, 50, 300, 300, 300, 300, 1_000, 1_000, 1_000, 1_000, 1_000, 1_000, 3_000, 3_000, 3_000, 3_000,
  6_000, 6_000, 12_000, 25_000,
];

/** Some acts need others before them. So a seed has a theme, whose acts come more often. */
interface Theme {
  readonly acts: readonly FuzzActionName[];
  /** The first acts. */
  readonly opening?: readonly FuzzActionName[];
  /** The least number of people. */
  readonly people?: number;
}

const themes: readonly Theme[] = [
  { acts: [] },
  { acts: ['crash', 'cut', 'partition', 'new epoch', 'reload', 'read', 'read the headlines'] },
  { acts: ['change the cluster', 'crash', 'reload', 'offline', 'write'] },
  { acts: ['silent socket', 'silent channel', 'new network', 'sleep', 'restart the server'] },
  { acts: ['wipe', 'clear the site data', 'latecomer', 'lead the cluster', 'offline'] },
  { acts: ['lie', 'write', 'write'], opening: ['lie as the leader', 'write'] },
  {
    acts: ['delegate', 'withdraw', 'offline', 'new epoch', 'freeze', 'heal all', 'write'],
    opening: ['delegate'],
  },
  { acts: ['door', 'door', 'admit', 'remove', 'latecomer', 'wipe'], opening: ['door'] },
  {
    acts: [
      'hall',
      'latecomer',
      'send to the hall',
      'seat a guest',
      'write in the hall',
      'raise a hand',
    ],
    opening: ['hall', 'latecomer'],
  },
  {
    acts: ['lead the lesson', 'lead the lesson', 'take part in the lesson'],
    opening: ['start a lesson', 'go through the lesson'],
  },
  {
    acts: ['lead the lesson', 'vote in the hall', 'vote in the hall'],
    opening: ['hall', 'latecomer', 'latecomer', 'start a lesson'],
    people: 5,
  },
  {
    acts: ['open a new room', 'accept an invitation', 'accept an invitation'],
    opening: ['abandon the room', 'open a new room', 'accept an invitation'],
  },
  { acts: ['print', 'crash', 'reload'], opening: ['printer'] },
  { acts: ['step by hand', 'step by hand', 'write'], opening: ['play by hand'] },
  {
    acts: ['stop at a message', 'handle a message', 'edit a message', 'edit a message', 'write'],
    opening: ['rule the clocks', 'write'],
  },
  {
    acts: ['add a bot', "give a bot's seat", 'show another screen', 'latecomer', 'reload'],
    opening: ['add a bot', 'new epoch', 'latecomer'],
  },
];
/** Each act of the theme counts with this weight. */
const themeWeight = 14;

const themeOf = (seed: number): Theme => new SeededRandom(seed, 'theme').pick(themes);

export interface FuzzStep {
  readonly act: FuzzActionName;
  /** The person, modulo the number of those who can do it. */
  readonly who: number;
  /** The seed of its details. */
  readonly choice: number;
  /** Whether the person presses twice. */
  readonly isDouble: boolean;
  /** Until the next step. */
  readonly pauseMs: number;
}

/** The acts begin after *Start*, before it, or in the running cluster of a demo, whose people are the tabs of one browser. */
const beginnings = ['cluster', 'lobby', 'demo'] as const;
type Beginning = (typeof beginnings)[number];

/** These acts count as those of the theme. */
const actsOfBeginning: Record<Beginning, readonly FuzzActionName[]> = {
  cluster: [],
  lobby: ['latecomer', 'add a bot', 'new epoch'],
  demo: [
    'close',
    'close',
    'reload',
    'open in a tab',
    'give the dock',
    'give the dock',
    'crash at the dock',
    'cut at the dock',
    'lie at the dock',
    'add a phone',
    'add a phone',
    'seat a further guest',
  ],
};

interface FuzzSetup extends RoomSetup {
  readonly venue: VenueName;
  readonly beginning: Beginning;
  /** Whether pages stall until the acts begin, and the tabs of a demo load late. */
  readonly isSlow: boolean;
}

export interface FuzzPlan {
  readonly seed: number;
  readonly setup: FuzzSetup;
  readonly steps: readonly FuzzStep[];
  /** `null`: the room has only careless people. */
  readonly script: ScriptSetup | null;
}

/** Odd seeds take Raft, PBFT and HotStuff in turn, and even seeds the rest of the registry. */
export function protocolOfSeed(seed: number): RoomProtocolName {
  const names = seed % 2 === 1 ? mainProtocols : otherProtocols;
  return names[Math.floor(seed / 2) % names.length] as RoomProtocolName;
}

/** With some switches, a cluster may stop for good, waits for people, or needs more seats than a simulated room has. */
const keepsPromises = (protocol: RoomProtocolName, name: string): boolean =>
  !/^memory-only$|^without-|-by-hand$/.test(name) && seatsForOneFault(protocol, [name]) <= 5;

interface SetupOptions {
  readonly protocol?: RoomProtocolName | undefined;
  readonly venue?: VenueName | undefined;
  readonly hasScript: boolean;
}

const venueOfSeed = (seed: number): VenueName =>
  new SeededRandom(seed, 'venue').chance(333) ? 'classroom' : 'ideal';

/** A script has its own way into the room, so it meets neither a demo nor a slow start. */
export function roomSetupOfSeed(seed: number, options: SetupOptions): FuzzSetup {
  const { protocol = protocolOfSeed(seed), venue = venueOfSeed(seed), hasScript } = options;
  const random = new SeededRandom(seed, 'beginning');
  const setup = drawRoom(seed, protocol, venue);
  const isSlow = !hasScript && random.chance(400);
  if (random.chance(120)) return { ...setup, beginning: 'lobby', isSlow };
  if (hasScript || !mainProtocols.includes(protocol) || random.chance(400))
    return { ...setup, beginning: 'cluster', isSlow };
  // A popup blocker lets one tab open.
  const seats = seatsForOneFault(protocol);
  const tabs = random.pick([1, 2, 2, 2, seats, seats]);
  const people = [randomDeviceTraits(random), ...Array.from({ length: tabs - 1 }, () => ({}))];
  const demo = { pace: 'wifi', switches: [], keepWriting: true, beginning: 'demo' } as const;
  return { ...demo, venue, protocol, people, bots: seats - tabs, isSlow };
}

/** Half of the rooms turn a default switch off. */
function defaultsTurnedOff(seed: number, protocol: RoomProtocolName): string[] {
  const random = new SeededRandom(seed, 'default switches');
  return defaultRoomSwitches(protocol).flatMap((name) => (random.chance(500) ? `-${name}` : []));
}

function drawRoom(
  seed: number,
  protocol: RoomProtocolName,
  venue: VenueName,
): Omit<FuzzSetup, 'beginning' | 'isSlow'> {
  const random = new SeededRandom(seed, 'setup');
  const offered = protocolNamed(protocol)
    .switches.flatMap(({ name, isOnInRooms }) => (isOnInRooms ? [] : name))
    .filter((name) => keepsPromises(protocol, name));
  const switches = offered.length > 0 && random.chance(200) ? [random.pick(offered)] : [];
  switches.push(...defaultsTurnedOff(seed, protocol));
  const least = seatsForOneFault(protocol, switches);
  const seats = Math.min(
    random.between(least, Math.max(least, 5)),
    protocolNamed(protocol).votersMax,
  );
  const bots = seats > 2 && random.chance(300) ? random.between(1, seats - 2) : 0;
  const people = Array.from({ length: Math.max(seats - bots, themeOf(seed).people ?? 0) }, () =>
    randomDeviceTraits(random),
  );
  const pace = random.pick([
    'wifi',
    'wifi',
    'wifi',
    'wifi',
    'wifi',
    'wifi',
    'lecture',
    // One lost packet outlasts the timeouts of this pace, which is for tabs of one machine.
    venue === 'ideal' ? 'fast' : 'wifi',
  ] as const);
  const keepWriting = random.chance(500);
  return { venue, protocol, pace, switches, people, bots, keepWriting };
}

/** Beside a script, people do not lie: it alone uses what a protocol tolerates. */
const lyingActs: readonly FuzzActionName[] = [
  'lie',
  'lie as the leader',
  'lie at the dock',
  'lie in a group',
  'lying disk',
  'edit a message',
];
/** With these, people meet the script. */
const actsBesideScript: readonly FuzzActionName[] = [
  'latecomer',
  'seat a guest',
  'start a lesson',
  'new epoch',
  'delegate',
  'reload',
  'read the headlines',
];

const weighted = (names: readonly FuzzActionName[]): FuzzActionName[] =>
  names.flatMap((name) => Array<FuzzActionName>(fuzzActions[name].weight).fill(name));

/** Most scripts meet a hall in which somebody was before them. */
function openingOf(random: SeededRandom, { opening = [] }: Theme): readonly FuzzActionName[] {
  const opensHall = !opening.includes('hall') && random.chance(700);
  const attacks = ['script lies', 'script fills the store'] as const;
  return [
    ...(opensHall ? (['hall', 'latecomer'] as const) : []),
    ...opening.filter((name) => !lyingActs.includes(name)),
    'keys enter',
    ...attacks.filter(() => random.chance(400)),
  ];
}

const seedHasGroups = (seed: number): boolean => new SeededRandom(seed, 'has groups').chance(200);

/** Of the seeds with groups, these do experiments. The others play freely. */
const seedHasExperiments = (seed: number): boolean =>
  new SeededRandom(seed, 'has experiments').chance(500);

/** Once a room with groups has split, these count as acts of its theme. */
const actsBesideGroups: readonly FuzzActionName[] = [
  'crash',
  'crash',
  'cut',
  'lie as the leader',
  'lie as the leader',
  'sleep',
  'reload',
  'latecomer',
  ...Array<FuzzActionName>(8).fill('split'),
];

const actsDuringExperiment: readonly FuzzActionName[] = [
  'play a role',
  'play a role',
  'choose the words',
  'crash',
  'sleep',
  'reload',
  'reload',
  'offline',
  'latecomer',
];

/** Of the seeds without groups, these have rude people. */
const seedIsRude = (seed: number): boolean => new SeededRandom(seed, 'is rude').chance(400);

const rudeOpening: readonly FuzzActionName[] = [
  'write rudely',
  'append to the chat',
  'write rudely',
  'append to the chat',
  'quote a rude entry',
];
/** After these, screens know different writers. */
const actsBesideRudeness: readonly FuzzActionName[] = ['new epoch', 'reload', 'latecomer'];

/** What a room with groups does between its opening and its split. */
function actsBeforeSplit(random: SeededRandom, opening: readonly FuzzActionName[]) {
  const perMille = [
    ['delegate', 200],
    ['hall', 400],
    ['several latecomers', 600],
    ['start a lesson', 80],
  ] as const;
  return perMille.flatMap(([act, odds]) =>
    random.chance(odds) && !opening.includes(act) ? act : [],
  );
}

const asTheme = (names: readonly FuzzActionName[]): FuzzActionName[] =>
  names.flatMap((name) => Array<FuzzActionName>(themeWeight).fill(name));

/**
 * Draws steps without end. Each seed leaves out half of the acts, so that the others meet more often (swarm testing).
 * Pass `false` to `next` if the last step was not possible.
 */
export function* fuzzStepsOfSeed(
  seed: number,
  script: ScriptSetup | null,
  beginning: Beginning = 'cluster',
  { hasGroups = seedHasGroups(seed) }: { readonly hasGroups?: boolean | undefined } = {},
): Generator<FuzzStep, never, boolean | undefined> {
  const random = new SeededRandom(seed, 'steps');
  const theme = themeOf(seed);
  const careless = fuzzActionNames.filter((name) => !scriptActionNames.includes(name));
  const isAllowed = (name: FuzzActionName): boolean => !script || !lyingActs.includes(name);
  const bag = [
    ...weighted(careless.filter((name) => name === 'write' || random.chance(500))),
    ...asTheme([...theme.acts, ...actsOfBeginning[beginning]]),
    ...weighted(script ? [...scriptActionNames, ...actsBesideScript] : []),
  ].filter(isAllowed);
  const stepOf = (act: FuzzActionName): FuzzStep => ({
    act,
    who: random.between(0, 59),
    choice: random.between(0, 999),
    isDouble: random.chance(150),
    // Groups never rest, so their long pauses cost most.
    pauseMs: Math.min(random.pick(pauses), hasGroups && random.chance(700) ? 3_000 : Infinity),
  });
  const opening = script ? openingOf(random, theme) : (theme.opening ?? []);
  for (const act of [...opening, ...(hasGroups ? actsBeforeSplit(random, opening) : [])]) {
    yield { act, who: 0, choice: random.between(0, 999), isDouble: false, pauseMs: 3_000 };
  }
  if (hasGroups) {
    for (let left = random.between(0, 3); left > 0; left--) yield stepOf(random.pick(bag));
    const hasExperiments = seedHasExperiments(seed);
    const split = hasExperiments && random.chance(700) ? 'begin an experiment' : 'split';
    while ((yield stepOf(split)) === false) yield stepOf(random.pick(bag));
    if (script) yield stepOf('keys forge statuses');
    else if (!hasExperiments && random.chance(600)) {
      // The lecturer waits until the clusters run, and asks for a lie. Other acts seldom leave a lie the time to act.
      yield stepOf('read the board');
      for (let tries = 5; tries > 0; tries--) if ((yield stepOf('lie in a group')) !== false) break;
    }
    const often = groupActionNames.flatMap((name) => [name, name, name]);
    bag.push(...weighted(often).filter(isAllowed), ...asTheme(actsBesideGroups).filter(isAllowed));
    if (hasExperiments) {
      bag.push(...asTheme(weighted(experimentActionNames)));
      // Most acts of a facilitator end an experiment, so the first one meets only a few.
      for (let left = random.between(0, 4); left > 0; left--)
        yield stepOf(random.pick(actsDuringExperiment));
      yield stepOf('wait for the groups');
    }
  }
  if (!hasGroups && seedIsRude(seed)) {
    for (const act of rudeOpening) yield stepOf(act);
    yield stepOf(random.pick(['hide a text', 'remove a writer', 'remove a writer']));
    bag.push(...asTheme([...rudeActionNames, ...actsBesideRudeness]));
  }
  for (;;) yield stepOf(random.pick(bag));
}

// A plan as text, for a command line or a test:
// `7 raft wifi writing; Ana, Ben isolated, bot; crash 0 412 1000, new epoch 0 3 12000 twice`
// A script is a fourth part.

/** Among the switches of a plan: the room writes by itself. */
const writingWord = 'writing';
/** The same for a slow start. A beginning other than `cluster` and a venue other than `ideal` stand there too. */
const slowWord = 'slow';

const traitWords = {
  isolated: { isIsolated: true },
  insecure: { isSecure: false },
  stops: { countsSleep: false },
} as const;

function textOfPerson(traits: Partial<DeviceTraits>, index: number): string {
  const full = { ...defaultDeviceTraits, ...traits };
  const words = Object.entries(traitWords).filter(([, trait]) =>
    isSame({ ...full, ...trait }, full),
  );
  return [
    personNames[index],
    ...words.map(([word]) => word),
    ...(full.skewMs === 0 ? [] : [full.skewMs]),
  ].join(' ');
}

export function formatFuzzPlan({ seed, setup, steps, script }: FuzzPlan): string {
  const writing = setup.keepWriting ? [writingWord] : [];
  const start = [
    ...(setup.isSlow ? [slowWord] : []),
    ...(setup.beginning === 'cluster' ? [] : [setup.beginning]),
    ...(setup.venue === 'ideal' ? [] : [setup.venue]),
  ];
  const head = [seed, setup.protocol, setup.pace, ...writing, ...start, ...setup.switches].join(
    ' ',
  );
  const seats = [...setup.people.map(textOfPerson), ...Array<string>(setup.bots).fill('bot')];
  const acts = steps.map(({ act, who, choice, pauseMs, isDouble }) =>
    [act, who, choice, pauseMs, ...(isDouble ? ['twice'] : [])].join(' '),
  );
  const parts = [head, seats.join(', '), acts.join(', ')];
  return [...parts, ...(script ? [formatScriptSetup(script)] : [])].join('; ');
}

function traitsOfText(text: string): Partial<DeviceTraits> {
  const words = text.split(' ').slice(1);
  const known = Object.keys(traitWords) as (keyof typeof traitWords)[];
  const traitOf = (word: string) =>
    /^-?\d+$/.test(word)
      ? { skewMs: Number(word) }
      : traitWords[parseChoiceOption('A device', word, known)];
  return Object.assign({}, ...words.map(traitOf)) as Partial<DeviceTraits>;
}

function stepOfText(text: string): FuzzStep {
  const [, act, who, choice, pauseMs, twice] =
    /^(\D+) (\d+) (\d+) (\d+)( twice)?$/.exec(text) ?? [];
  if (act === undefined)
    throw new BadArgumentsError(`A step is like "crash 0 412 1000", not "${text}".`);
  const numbers = { who: Number(who), choice: Number(choice), pauseMs: Number(pauseMs) };
  return {
    act: parseChoiceOption('A step', act, Object.keys(fuzzActions) as FuzzActionName[]),
    ...numbers,
    isDouble: twice !== undefined,
  };
}

/** @throws BadArgumentsError if `text` is not what {@link formatFuzzPlan} writes */
export function parseFuzzPlan(text: string): FuzzPlan {
  const listOf = (part = ''): string[] => part.split(',').flatMap((item) => item.trim() || []);
  const [head = '', seatList, stepList, script] = text.split(';');
  const [seed = '', protocol = '', pace = '', ...switches] = head.trim().split(' ');
  const seats = listOf(seatList);
  const people = seats.filter((seat) => seat !== 'bot').map(traitsOfText);
  if (people.length < 1 || people.length > fuzzPeopleMax) {
    throw new BadArgumentsError(`A plan has 1 to ${fuzzPeopleMax} people.`);
  }
  return {
    seed: parseIntegerOption("A plan's seed", seed, 0, Number.MAX_SAFE_INTEGER),
    setup: {
      protocol: parseChoiceOption("A plan's protocol", protocol, roomProtocolNames),
      pace: parseChoiceOption("A plan's pace", pace, ['wifi', 'lecture', 'fast']),
      switches: switches.filter(
        (word) => ![writingWord, slowWord, ...beginnings, ...venueNames].includes(word),
      ),
      keepWriting: switches.includes(writingWord),
      beginning: beginnings.find((word) => switches.includes(word)) ?? 'cluster',
      venue: venueNames.find((word) => switches.includes(word)) ?? 'ideal',
      isSlow: switches.includes(slowWord),
      people,
      bots: seats.length - people.length,
    },
    steps: listOf(stepList).map(stepOfText),
    script: script === undefined ? null : parseScriptSetup(script.trim()),
  };
}
