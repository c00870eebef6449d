/** Reads the table of rules in the README of a protocol. */
import type { RuleSelection } from '#protocols/shared/contract/display/guide.ts';

export interface ReadmeRule {
  /** The rule's id, such as `R4`. */
  readonly id: string;
  readonly text: string;
  /** The name of the first function that implements the rule; empty if the table names none. */
  readonly code: string;
}

/** A row of a table of rules. A rule that is not built has a dash before its id, and does not match. */
const row = /^\| (?:✓ )?([A-Z]+\d+) \| (.*?) \| (.*?) ?\|/gm;

function rulesIn(readme: string): ReadmeRule[] {
  return [...readme.matchAll(row)].map(([, id = '', text = '', where = '']) => ({
    id,
    text: text.replace(/\*\*|[`\\]/g, '').replace(/\*(\w[^*]*\w)\*/g, '“$1”'),
    code: /^`(\w+)`/.exec(where)?.[1] ?? '',
  }));
}

/** The text of a rule such as `R4`; empty if no README has it. */
export function findRuleText(readmes: readonly string[], rule: string): string {
  return readmes.flatMap(rulesIn).find(({ id }) => id === rule)?.text ?? '';
}

/** Returns the README's rules that match `idPattern`. Those listed in `keyRuleIds` come before the others. */
export function selectReadmeRules(
  readme: string,
  { idPattern, keyRuleIds }: RuleSelection,
): ReadmeRule[] {
  const rules = rulesIn(readme).filter(({ id }) => idPattern.test(id));
  return [...new Set([...rules.filter(({ id }) => keyRuleIds.includes(id)), ...rules])];
}
