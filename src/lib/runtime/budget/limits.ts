/**
 * The limits on shared links and imported files, each with the attack that it stops (T9).
 * Numbers are counts unless their name says bytes, characters, ticks or ms.
 */

/** Thrown when a link or a file exceeds a limit in `inputBudgets`. The message is one sentence for the user. */
export class OverBudgetError extends Error {}

export const inputBudgets = {
  /** The time limit of uninterruptible work, such as one step of a core: an endless loop must not hang the page. */
  stallMsMax: 2_000,

  /** Looser limits for a saved run with students' files or lies, once the user has allowed that code to run. */
  foreignCode: {
    /** A longer hang timeout: the sandbox stops an endless loop by itself, but on a phone that takes seconds. */
    stallMsMax: 15_000,
    /** The factor applied to the time budgets: the sandbox is slow, and each start compiles a file. */
    slowness: 10,
  },

  /** Limits on one JSON text, such as a script or one line of a file. */
  json: {
    /** The longest text; it must hold a replica's whole disk. Without a limit, a small file could unpack to fill memory. */
    charactersMax: 33_554_432,
    /** Values in one text. Without a limit, 90 kB could unpack to 30 million objects, which take a minute to parse. */
    valuesMax: 2_000_000,
    /** The maximum nesting depth, to prevent stack overflows. The malformed-message lie (G6) needs 500 levels. */
    depthMax: 600,
  },

  /** Size limits for a link to a run or an agenda, before and after decompression. `bytesMax` also limits agenda files. */
  link: { payloadCharactersMax: 100_000, bytesMax: 4_194_304 },

  /** A student's file must be small, because the browser saves it again at every keystroke. */
  sourceFile: { bytesMax: 262_144 },

  /** The timeout of a TypeScript query in the editor: a few lines of types can loop for ever and fill the memory. */
  typesMsMax: 10_000,

  /** Limits that are checked before a script runs. */
  script: {
    stepsMax: 50_000,
    /** The longest simulated time of a script, so that it always ends: two days, twice the limit for a run in the page. */
    ticksMax: 172_800_000,
    /** The commands in a whole script, and the total length of their values. One `flood` step can send a thousand. */
    commandsMax: 100_000,
    valueCharactersMax: 134_217_728,
    /** The most simultaneous lies of one machine, since each adds a wrapper around the core. No menu offers this many. */
    liesMax: 64,
    /** How much faster a clock may run. Without a limit, a fast clock could fire all timers in every tick. */
    driftMillionthsMax: 100_000_000,
    /**
     * The maximum JSON length of a script step without a command. Screens show its strings, and filters compare them
     * with every message. A step at a message desk is bounded by its schema instead.
     */
    stepCharactersMax: 2_048,
    /** The title's length is limited because screens show it as a heading. */
    titleCharactersMax: 300,
  },

  /** Limits that are checked while a script runs. */
  simulation: {
    /** The most events and replica steps in one tick: without delays, a cluster can work for ever while no time passes. */
    workPerTickMax: 30_000,
    /** The most effects of one step. Several lies that each repeat messages multiply their number. */
    effectsMax: 50_000,
    /** Scheduled events in the simulator's queue. One `echo` step adds hundreds. */
    queuedMax: 200_000,
    /** Packets in flight when the script runs in a page, which stores the list of them with every frame. */
    packetsMax: 10_000,
    /** The total computing time, in a page and on the command line. The user who opens the script can allow more. */
    pageMs: 10_000,
    commandMs: 5_000,
  },

  /** Limits on the recordings of one member. In a page, all members of the tab share the first two. */
  recording: {
    bytesMax: 33_554_432,
    /** The length of the text after decompression. */
    charactersMax: 536_870_912,
    /** The most incarnations (starts) of the member's replica. The replay creates a protocol core for each. */
    incarnationsMax: 256,
    /** The number and size of proofs in one incarnation. They stay in memory, and their signatures are verified. */
    proofsMax: 1_024,
    proofCharactersMax: 16_777_216,
    /**
     * The size limit for the logged output of sandboxed code, which a page keeps to show the run. Even a small program
     * can output megabytes.
     */
    sandboxLogBytesMax: 134_217_728,
    /**
     * The time budget of one recording: a base, plus an amount per compressed MiB. Thus a small recording cannot use up
     * the time of the others.
     */
    work: { ms: 3_000, msPerMebibyte: 20_000 },
  },

  /** Limits on the chronicle of a cluster's events, in a seat's database and in a file. */
  chronicle: {
    /** A seat keeps this many compressed pieces, about 16 MiB. A new one replaces the oldest. */
    piecesMax: 256,
    pieceBytes: 65_536,
    /** New events reach the disk within this time. A tab that dies without warning loses them. */
    flushMs: 15_000,
    /** What one member's reports of operations may add to it, in characters: at once, and then in a second (T5). */
    operations: { burst: 2_000_000, perSecond: 4_000 },
    /** The length of a file's chronicle after decompression. */
    charactersMax: 1_073_741_824,
    /** The length of one text in an event, such as a value of the store. */
    textCharactersMax: 1_048_576,
    /** The most members in a list of names or of removals. */
    membersMax: 8_192,
  },

  /** The timeouts of *Save this run*, which downloads the recordings of the other members. */
  saving: {
    /** A request that has no answer after this long is repeated, and each further time after twice as long. */
    askAgainMs: 5_000,
    /** How long to wait for a tab that is linked: a base, plus time per received chunk. It must not block saving for ever. */
    downloadMs: 120_000,
    downloadMsPerChunk: 2_000,
    /** How long to wait for the operations that the chronicle still lacks. */
    operationsMsMax: 3_000,
    /** The total time for checking all received recordings. */
    checkingMsMax: 120_000,
  },

  /** Limits on the file of a saved run. */
  run: {
    /** The largest file: enough for the recordings of a full cluster, and a little more. */
    bytesMax: 1_140_850_688,
    /** Bounds the cost of ordering the steps: every step is compared with the next step of each member. */
    membersMax: 256,
    incarnationsMax: 4_096,
    /**
     * The limit on lines: a base, plus an amount per compressed byte. A real line takes several compressed bytes, but a
     * repeated line takes almost none.
     */
    lines: { count: 20_000, perByte: 1 },
    /** The most compressed bytes that may yield no output. Parsing an endless gzip header would take quadratic time. */
    emptyBytesMax: 262_144,
    /** The time budget of the whole run: a base, plus an amount per compressed MiB. */
    work: { ms: 8_000, msPerMebibyte: 20_000 },
    /** How many recordings may make a core hang. The replay restarts after each hang. */
    stallsMax: 4,
  },

  /** Limits on a transcript, which is a file of signed statements. */
  transcript: {
    bytesMax: 268_435_456,
    /** The most lines in a transcript: twice the number of statements that a room keeps. */
    linesMax: 32_768,
    /** The check stops after this many invalid lines, because invalid signatures cost an attacker nothing. */
    problemsMax: 100,
    /** The total time of the check. Verifying the signatures of a full file takes about a minute. */
    commandMs: 180_000,
  },
} as const;

/** Formats a number with thousands separators: `1,204`. */
export const formatThousands = (count: number): string => count.toLocaleString('en');

/** Formats a limit in whole mebibytes, or else in kibibytes: `32 MiB`, `256 KiB`. */
export const formatBytes = (bytes: number): string =>
  bytes % 2 ** 20 === 0
    ? `${formatThousands(bytes / 2 ** 20)} MiB`
    : `${formatThousands(bytes / 2 ** 10)} KiB`;
