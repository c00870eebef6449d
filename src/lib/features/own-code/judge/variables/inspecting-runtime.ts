/** The code in the sandbox that keeps the log of a rewritten file, and describes its variables. */
import { type FileRuntime, sourceCharactersMax } from '#protocols/shared/contract/sandbox.ts';
import { loggingGlobals } from './access-logging.ts';

export const readingLimits = {
  variablesMax: 64,
  nameCharactersMax: 80,
  /** The most items read from one list, set or map: enough for one per replica of the largest cluster. */
  itemsMax: 32,
  /** A list longer than `itemsMax`, or a list of log entries, shows only this number of its last items. */
  endItems: 8,
  itemCharactersMax: 80,
  /** The deepest nesting of objects. It applies separately to a variable's dotted name and to its value. */
  depthMax: 3,
  /** The most values that one reading of the variables visits. */
  valuesMax: 2_000,
  /** The most events in the access log. When it is full, some events in the middle are dropped. */
  eventsMax: 4_000,
} as const;

/** The control messages between this runtime and its host. All other messages pass through unchanged. */
export const inspectionTexts = {
  /** The host sends this as a call, to get a reading of the variables. */
  read: '?read',
  /** The host answers with this when the incarnation ends. The runtime must then send its last reading. */
  ending: '?ending',
  /** The prefix of the runtime's last reading, in a message to the host. */
  last: '?last',
} as const;

/**
 * The sandbox code that formats variables. It reads property descriptors and Proxy targets, so it never runs a getter,
 * a trap or a `toJSON` of the student's file.
 */
const describingSource = `
  const { getOwnPropertyDescriptor, keys } = Object;
  const { entries: mapEntries } = Map.prototype;
  const { values: setValues } = Set.prototype;
  const mapSize = getOwnPropertyDescriptor(Map.prototype, 'size').get;
  const setSize = getOwnPropertyDescriptor(Set.prototype, 'size').get;
  const targets = new WeakMap();
  globalThis.Proxy = new Proxy(Proxy, {
    construct(Real, [target, handler]) {
      const proxy = new Real(target, handler);
      targets.set(proxy, targetOf(target));
      return proxy;
    },
  });
  const targetOf = (value) => targets.get(value) ?? value;
  const isObject = (value) => Object(value) === value;
  const privateReaders = [];
  /** By object: the variable in which a reading last found it. */
  const owners = new WeakMap();
  let valuesLeft = 0;

  /** Pairs of a key and a value, without getters. */
  function fieldsOf(object, names = keys(object).slice(0, limits.variablesMax)) {
    const fields = [];
    for (const name of names) {
      const field = getOwnPropertyDescriptor(object, name);
      if (field && 'value' in field) fields.push([name, field.value]);
    }
    return fields;
  }
  const isData = ([, value]) => typeof value !== 'function';
  const namedFieldsOf = (object) => fieldsOf(object).concat(...privateReaders.map((read) => read(object)));
  const isList = (object) => Array.isArray(object) || ArrayBuffer.isView(object);
  const isEntry = (value) => isObject(value) && !isList(value) && keys(targetOf(value)).sort().join() === 'command,term';
  const cut = (text, max) => (text.length > max ? text.slice(0, max - 1) + '…' : text);

  function first(iterator) {
    const items = [];
    for (const item of iterator) if (items.push(item) === limits.itemsMax) break;
    return items;
  }

  /** [open, items, close] */
  function describe(found, name, path) {
    const value = targetOf(found);
    const plain = (text) => ['', [cut(text, limits.itemCharactersMax)], ''];
    if (--valuesLeft < 0) return plain('…');
    if (typeof value === 'string') return plain("'" + cut(value, 40) + "'");
    if (typeof value === 'number') return plain(String(Number.isInteger(value) ? value : +value.toPrecision(6)));
    if (typeof value === 'function') return plain('a function');
    if (!isObject(value)) return plain(String(value));
    if (path.length >= limits.depthMax || path.includes(value)) return plain('…');
    const text = (part) => {
      const [open, items, close] = describe(part, name, [...path, value]);
      return cut(open + items.join(', ') + close, limits.itemCharactersMax);
    };
    const pair = ([key, part]) => cut(key + ': ' + text(part), limits.itemCharactersMax);
    if (isEntry(value)) return plain(cut('t' + text(fieldsOf(value, ['term'])[0]?.[1]), 20));
    owners.set(value, name);
    const more = (count) => (count > 0 ? [count + ' more'] : []);
    const braces = (items, size) => ['{', [...items, ...more(size - items.length)], '}'];
    if (value instanceof Set) return braces(first(setValues.call(value)).map(text), setSize.call(value));
    if (value instanceof Map) {
      return braces(first(mapEntries.call(value)).map(([key, part]) => pair([text(key), part])), mapSize.call(value));
    }
    if (!isList(value)) {
      const fields = namedFieldsOf(value).filter(isData);
      const shown = fields.slice(0, limits.itemsMax).map(pair);
      return ['{', fields.length > shown.length ? [...shown, '…'] : shown, '}'];
    }
    const { length } = value;
    const isLong = length > limits.itemsMax || isEntry(fieldsOf(value, [length - 1])[0]?.[1]);
    const start = isLong ? Math.max(0, length - limits.endItems) : 0;
    const fields = fieldsOf(value, Array.from({ length: length - start }, (_, i) => start + i));
    const isSparse = fields.length < length - start;
    return ['[', [...more(start), ...fields.map(isSparse ? pair : ([, part]) => text(part))], ']'];
  }

  /** The fields of an object whose keys are names, and not replicas or terms; otherwise null. */
  function recordFieldsOf(value) {
    if (!isObject(value) || isList(value) || value instanceof Set || value instanceof Map) return null;
    const fields = namedFieldsOf(value);
    if (typeof value === 'function') return fields;
    const isRecord = fields.some(([key]) => !/\\d$/.test(key)) && fields.every(([key]) => /^#?[\\p{L}_$][\\p{L}\\d_$]*$/u.test(key));
    return isRecord && !isEntry(value) ? fields : null;
  }

  /** Each field of a record is a variable of its own, such as saved.term. */
  function describeVariables(roots, disk) {
    const variables = [];
    const names = new Map();
    valuesLeft = limits.valuesMax;
    function add(name, found, depth, isInDisk) {
      if (variables.length === limits.variablesMax || name.length > limits.nameCharactersMax || --valuesLeft < 0) return;
      const value = targetOf(found);
      const isDurable = isInDisk || (isObject(value) && (value === disk || stored.includes(value)));
      const push = ([open, items, close]) => variables.push({ name, isDurable, value: { open, items, close } });
      if (names.has(value)) return push(['', [cut('same as ' + names.get(value), limits.itemCharactersMax)], '']);
      const fields = depth < limits.depthMax ? recordFieldsOf(value) : null;
      if (typeof value === 'function' && !fields?.length) return;
      if (isObject(value)) names.set(value, name);
      if (!fields) return push(describe(value, name, []));
      owners.set(value, name);
      for (const [key, part] of fields) add(name + '.' + key, part, depth + 1, isDurable);
    }
    const stored = disk ? fieldsOf(disk).map(([, value]) => targetOf(value)) : [];
    for (const [name, read] of roots) {
      let value;
      // Its declaration may not have run yet.
      try { value = read(); } catch { continue; }
      add(name, value, 0, false);
    }
    if (disk && !names.has(disk)) add('disk()', disk, 0, true);
    return variables;
  }
`;

/**
 * Adds variable inspection to `inner`, the source of a Raft file's runtime. Each reading returns the variables, and the
 * access log since the previous reading.
 */
const sourceAround = (inner: string): string => `({ load, host, show }) => {
  const limits = ${JSON.stringify(readingLimits)};
  const texts = ${JSON.stringify(inspectionTexts)};
  const { stringify } = JSON;
  ${describingSource}
  let roots = [];
  let disk;
  let events = [];

  function log(site, value) {
    if (events.length === limits.eventsMax) events.splice(limits.eventsMax / 4, limits.eventsMax / 4);
    events.push([site, value]);
    return value;
  }

  function read() {
    const variables = describeVariables(roots, disk);
    const named = events.map(([site, value]) => [site, owners.get(targetOf(value)) ?? null]);
    events = [];
    return stringify({ variables, events: named });
  }

  function loadLogging(globals) {
    log('call');
    const functions = load({
      ...globals,
      disk: (first) => globals.disk((disk = targetOf(first), first)),
      ${loggingGlobals.log}: log,
      ${loggingGlobals.declare}: (variables) => (roots = variables),
      ${loggingGlobals.declarePrivate}: (reader) => privateReaders.length < limits.variablesMax && privateReaders.push(reader),
    });
    for (const [name, serve] of Object.entries(functions)) {
      if (serve) functions[name] = (...values) => (log(name === 'status' ? name : 'call'), serve(...values));
    }
    return functions;
  }

  function hostUntilEnd(text) {
    const answer = host(text);
    return answer === texts.ending ? host(texts.last + read()) : answer;
  }

  const serve = (${inner})({ load: loadLogging, host: hostUntilEnd, show });
  return (text) => {
    if (text === texts.read) return read();
    try {
      return serve(text);
    } catch (error) {
      host(texts.last + read());
      throw error;
    }
  };
}`;

/** The factor by which instrumented code may exceed the size limit. Logging makes a typical file five times as long. */
const growthMax = 10;

/** Extends `runtime`, so that it can run a file that `addAccessLogging` has instrumented. */
export const inspectingRuntime = (runtime: FileRuntime): FileRuntime => ({
  ...runtime,
  globals: [...runtime.globals, ...Object.values(loggingGlobals)],
  source: sourceAround(runtime.source),
  sourceCharactersMax: growthMax * sourceCharactersMax,
});
