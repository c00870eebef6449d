/** Formats the variables and messages of a student's file so that each fits on one line. */
import type {
  TracedMessage,
  TracedReplica,
  VariableValue,
} from '#features/own-code/judge/run-trace.ts';

const termsMax = 8;
/** If a changed value has more characters than this, only the items that differ are shown. */
const wholeCharactersMax = 28;

/** Formats log entries as a list of their terms, such as `[t1 t1 t3]`. */
function termsOf(entries: TracedReplica['log']): string {
  const terms = entries.slice(-termsMax).map(({ term }) => `t${term}`);
  const earlier = entries.length - terms.length;
  return `[${earlier > 0 ? `${earlier} more, ` : ''}${terms.join(' ')}]`;
}

/** Formats each field of a message except `type`, for example `['term: 2', 'granted: true']`. */
export const formatMessageFields = (message: TracedMessage['message']): readonly string[] =>
  Object.entries(message)
    .filter(([name]) => name !== 'type')
    .map(([name, value]) => `${name}: ${Array.isArray(value) ? termsOf(value) : value}`);

/** Formats a value on one line. `null`, for a variable that does not exist, becomes `(none)`. */
export const formatValue = (value: VariableValue | null): string =>
  value ? `${value.open}${value.items.join(', ')}${value.close}` : '(none)';

/** Formats `value`. If it is long, the items that equal those of `other` are elided, as in `{…, 5: 3, …}`. */
export function formatDifference(value: VariableValue | null, other: VariableValue | null): string {
  const whole = formatValue(value);
  if (!value || !other || whole.length <= wholeCharactersMax) return whole;
  const marked = value.items.map((item, i) => (item === other.items[i] ? '…' : item));
  const items = marked.filter((item, i) => item !== '…' || marked[i - 1] !== '…');
  return formatValue({ ...value, items });
}
