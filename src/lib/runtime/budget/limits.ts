/**
 * Every limit on links and files, with the attack that it stops (T9). Numbers are counts unless their name says bytes,
 * characters, ticks or ms.
 */

/** A link or a file needs more than its budget. The message is one sentence for people. */
export class OverBudgetError extends Error {}

export const inputBudgets = {
  /** One piece of work that nothing can interrupt, such as a step of a core: an endless loop must not hang the page. */
  stallMsMax: 2_000,

  /** A saved run with students' files or lies, once somebody has allowed them to run. */
  foreignCode: {
    /** The sandbox itself ends a call that loops, but on a phone only after seconds. */
    stallMsMax: 15_000,
    /** Its budgets of work are so many times as large: the sandbox is slow, and each start compiles a file. */
    slowness: 10,
  },

  /** One JSON text: a script, or a line of a file. */
  json: {
    /** A replica's whole disk is one line. Without a limit, a small file could unpack to fill the memory. */
    charactersMax: 33_554_432,
    /** Values in it: 90 kB unpack to 30 million empty objects, which take a minute to parse. */
    valuesMax: 2_000_000,
    /** Levels of nesting: deeper values overflow the stack of code that walks them. The lie G6 has 500. */
    depthMax: 600,
  },

  /** A link to a run or an agenda: its encoded payload, and its text after unpacking. Also the file of an agenda. */
  link: { payloadCharactersMax: 100_000, bytesMax: 4_194_304 },

  /** A file that is opened in the editor: the browser stores it again at every key. */
  sourceFile: { bytesMax: 262_144 },

  /** One answer of TypeScript in the editor: a few lines of types can keep it busy for ever, and fill the memory. */
  typesMsMax: 10_000,

  /** A script, before it plays. */
  script: {
    stepsMax: 50_000,
    /** Two days, twice as long as a run in the page: a script must end. */
    ticksMax: 172_800_000,
    /** Commands of all its steps, and the characters of their values: one `flood` stands for a thousand. */
    commandsMax: 100_000,
    valueCharactersMax: 134_217_728,
    /** Lies of one machine at a time, which is more than a menu has. Each wraps the others. */
    liesMax: 64,
    /** How much faster a clock may run. A clock of any speed lets all timers expire in every tick. */
    driftMillionthsMax: 100_000_000,
    /** One step without a command, as JSON: screens show its texts, and filters compare them with every message. */
    stepCharactersMax: 2_048,
    /** Screens show the title as a heading. */
    titleCharactersMax: 300,
  },

  /** A script, while it plays. */
  simulation: {
    /** Events and steps of replicas in one tick: without delays, a cluster can work for ever while no time passes. */
    workPerTickMax: 30_000,
    /** Effects of one step: lies that repeat messages multiply each other. */
    effectsMax: 50_000,
    /** Events that wait for their time: one `echo` adds hundreds. */
    queuedMax: 200_000,
    /** Packets on their way in a page, which keeps a list of them with every frame. */
    packetsMax: 10_000,
    /** Work in all, in a page and in a command. The person who opens the script can allow more. */
    pageMs: 10_000,
    commandMs: 5_000,
  },

  /** The recordings of one member. Its own page stops recording at these limits. */
  recording: {
    bytesMax: 33_554_432,
    /** After unpacking. */
    charactersMax: 536_870_912,
    /** Starts of its replica: each needs a core. */
    incarnationsMax: 256,
    /** Evidence in one incarnation, and its size: it stays in the memory, and its signatures are verified. */
    proofsMax: 1_024,
    proofCharactersMax: 16_777_216,
    /** The answers of its files, which a page keeps to show the run: a small file can answer with megabytes. */
    sandboxLogBytesMax: 134_217_728,
    /** Work on it, at first and for each packed MiB. A small recording cannot use up the time of the others. */
    work: { ms: 3_000, msPerMebibyte: 20_000 },
  },

  /** *Save this run*. */
  saving: {
    /** How long to wait for one chunk of a recording. */
    chunkMs: 5_000,
    /** How long to wait for a whole one, at first and for each chunk that came: a slow sender must not hold the saver. */
    downloadMs: 15_000,
    downloadMsPerChunk: 1_000,
    downloadMsMax: 120_000,
    /** Work on all answers together. */
    checkingMsMax: 120_000,
  },

  /** A saved run. */
  run: {
    /** The recordings of a full cluster, and a little more. */
    bytesMax: 1_140_850_688,
    /** To put steps in order, every step is compared with the next one of each member. */
    membersMax: 256,
    incarnationsMax: 4_096,
    /** Lines, at first and for each packed byte. An honest line needs several bytes; a repeated one needs none. */
    lines: { count: 20_000, perByte: 1 },
    /** Packed bytes that give no text: an endless gzip header takes quadratic time. */
    emptyBytesMax: 262_144,
    /** Work on it, at first and for each packed MiB. */
    work: { ms: 8_000, msPerMebibyte: 20_000 },
    /** Recordings that may hang their cores. After each, the replay begins again. */
    stallsMax: 4,
  },

  /** A file of signed statements. */
  transcript: {
    bytesMax: 268_435_456,
    /** Twice the statements that a room keeps. */
    linesMax: 32_768,
    /** Invalid lines that are reported. Then the check ends: a false signature costs an attacker nothing. */
    problemsMax: 100,
    /** Work in all. The signatures of a full file take about a minute. */
    commandMs: 180_000,
  },
} as const;

/** `1,204`. */
export const formatThousands = (count: number): string => count.toLocaleString('en');

/** `32 MiB`. */
export const formatMebibytes = (bytes: number): string =>
  `${formatThousands(Math.round(bytes / 2 ** 20))} MiB`;
