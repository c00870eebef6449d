/** The code inside the sandbox that gives a Raft file the API of `api.d.ts`. `file.ts` validates all its output. */
import { limits } from '#protocols/shared/contract/limits.ts';
import type { FileRuntime } from '#protocols/shared/contract/sandbox.ts';

/** A log of up to this many entries is scanned completely for changes after each call. */
const fullScanEntriesMax = 200;
const entriesPerScan = 16;

/**
 * The runtime's source. It reports each API call to the host at once, so that an invalid one fails at its own line.
 * After each call into the file, the host sends an empty string. The runtime then reports the disk's changes, and
 * returns the status if that has changed.
 *
 * It finds changes by comparing with a copy, so the file may mutate its disk in any way. In a long log, it first
 * compares only where Raft writes: the end, and the range of a received Append. It scans the rest a little per call,
 * so a change there, which no correct Raft makes, reaches the disk some calls later.
 */
const runtimeSource = `({ load, host, show }) => {
  const { parse, stringify } = JSON;
  const tell = (action) => host(stringify(action));
  let handlers;
  let lastStatus;
  let saved;
  /** What the host has: each field as a plain value or a list with its JSON, and the log as two lists. */
  const fields = new Map();
  const terms = [];
  const commands = [];
  /** The part of the log that the Append of this call is about, with the entry before it and the one after it. */
  let arrived;
  /** The index after which a long log was last compared. */
  let turn = 0;

  function disk(first) {
    const isObject = typeof first === 'object' && first !== null && !Array.isArray(first);
    const stored = parse(tell({ type: 'disk', isObject }));
    saved = first;
    for (const [name, [value]] of stored.fields) {
      // The file may know its list by another name too, so the list itself stays.
      if (name === 'log' && value && Array.isArray(saved.log)) saved.log.splice(0, Infinity, ...value);
      else saved[name] = value;
      fields.set(name, copyOf(name, value));
    }
    // A file without a log may follow one that had a log.
    if (stored.log.length > 0) saved.log ??= [];
    for (const entry of stored.log) {
      saved.log.push(entry);
      terms.push(entry.term);
      commands.push(entry.command);
    }
    return saved;
  }

  const refuse = (name, kind) => tell({ type: 'unstorable', name, kind });
  const copyOf = (name, value) => {
    const check = (_, part) => {
      const kind = typeof part;
      if (kind === 'function' || kind === 'symbol' || kind === 'bigint') refuse(name, 'a ' + kind);
      if (kind === 'number' && !Number.isFinite(part)) refuse(name, String(part));
      if (kind !== 'object' || part === null || Array.isArray(part)) return part;
      const maker = Object.getPrototypeOf(part)?.constructor ?? Object;
      return maker === Object ? part : refuse(name, 'a ' + maker.name);
    };
    return typeof value === 'object' && value !== null ? [stringify(value, check)] : check('', value);
  };

  function reportField(name, value) {
    const old = fields.get(name);
    if (old === value && value !== undefined) return;
    const copy = copyOf(name, value);
    if (old === copy || (Array.isArray(old) && Array.isArray(copy) && old[0] === copy[0])) return;
    fields.set(name, copy);
    tell({ type: 'field', name, value });
  }

  /** How many entries of the list, from its place "first" on, equal those that the host has after this index. */
  function countStored(list, first, index, countMax = Infinity) {
    const hostTerms = terms;
    const hostCommands = commands;
    const shift = first - index;
    const end = Math.min(list.length - shift, terms.length, index + countMax);
    let i = index;
    for (; i < end; i++) {
      const entry = list[i + shift];
      if (!entry || entry.term !== hostTerms[i] || entry.command !== hostCommands[i]) break;
    }
    return i - index;
  }

  /** Whether the log has grown or stayed, judged by a few of its parts. */
  function seemsKept(log, skipped) {
    const hasPart = (index, count) =>
      index >= terms.length ||
      countStored(log, index + skipped, index, count) === Math.min(count, terms.length - index);
    turn = (turn + ${entriesPerScan}) % terms.length;
    return (
      hasPart(terms.length - 2, 2) &&
      hasPart(turn, ${entriesPerScan}) &&
      (!arrived || hasPart(arrived.index, arrived.count))
    );
  }

  /** The field "log" holds only the placeholder for index 0, if the file has one. */
  function reportLog(log) {
    const skipped = log.length > 0 && (log[0] === null || log[0]?.term === 0) ? 1 : 0;
    if (skipped || fields.get('log')?.[0] !== '[]') reportField('log', log.slice(0, skipped));
    const length = log.length - skipped;
    const isKept = terms.length > ${fullScanEntriesMax} && seemsKept(log, skipped);
    const kept = isKept ? terms.length : countStored(log, skipped, 0);
    if (kept === length && kept === terms.length) return;
    const added = log.slice(kept + skipped);
    tell({ type: 'log', kept, added });
    terms.length = commands.length = kept;
    for (const { term, command } of added) {
      terms.push(term);
      commands.push(command);
    }
  }

  let names = [];
  function report() {
    if (saved) {
      const { log } = saved;
      if (Array.isArray(log)) reportLog(log);
      else if (log !== undefined || fields.has('log')) tell({ type: 'no log' });
      const before = names.length > 0 ? names : [...fields.keys()];
      names = Object.keys(saved);
      for (let i = 0; i < names.length; i++) if (names[i] !== 'log') reportField(names[i], saved[names[i]]);
      for (let i = 0; i < before.length; i++) if (!(before[i] in saved)) reportField(before[i], undefined);
    }
    const status = handler('status')();
    const { role, term, leader = null } = status ?? {};
    if (lastStatus && role === lastStatus.role && term === lastStatus.term && leader === lastStatus.leader) return '';
    return stringify((lastStatus = { role, term, leader }));
  }

  /** Entries that the host has leave only as their number. A list that the host must refuse leaves whole. */
  function send(to, message) {
    const entries = message?.entries;
    const isRegular =
      Array.isArray(entries) &&
      entries.length <= ${limits.entriesPerAppendMax} &&
      Object.keys(entries[0] ?? {}).length === 2 &&
      Number.isInteger(message.prevLogIndex);
    const stored = isRegular ? countStored(entries, 0, message.prevLogIndex) : 0;
    if (stored > 0) message = { ...message, entries: entries.slice(stored) };
    tell({ type: 'send', to, message, stored });
  }

  const handler = (name) => handlers[name] ?? tell({ type: 'missing', name });
  const print = (...values) => void tell({ type: 'print', text: show(values).slice(0, 1000) });
  const start = ({ me, others, timing }) =>
    load({
      me,
      others,
      timing,
      disk,
      send,
      setTimer: (name, min, max = min) => void tell({ type: 'setTimer', name, min, max }),
      cancelTimer: (name) => void tell({ type: 'cancelTimer', name }),
      commit: (index, command) => void tell({ type: 'commit', index, command }),
      console: { log: print, info: print, warn: print, error: print, debug: print },
    });

  return (text) => {
    if (text === '') return report();
    const call = parse(text);
    const { entries, prevLogIndex } = call.message ?? {};
    arrived = entries && { index: Math.max(0, prevLogIndex - 1), count: entries.length + 2 };
    if (call.type === 'message') handler('onMessage')(call.from, call.message);
    else if (call.type === 'timer') handler('onTimer')(call.name);
    else if (call.type === 'request') handler('onRequest')(call.command);
    else handlers = start(call);
  };
}`;

export const raftRuntime: FileRuntime = {
  globals: [
    'me',
    'others',
    'timing',
    'disk',
    'send',
    'setTimer',
    'cancelTimer',
    'commit',
    'console',
  ],
  functions: ['onTimer', 'onMessage', 'onRequest', 'status'],
  source: runtimeSource,
};
