/** The texts of the protocols' rules, from the README of each protocol. Loaded only when somebody asks for a rule. */
import type { RuleChoice } from '#protocols/shared/contract/guide.ts';
import { chosenRulesIn, ruleTextIn, type WrittenRule } from './written-rules.ts';

const readmes = import.meta.glob<string>('../../../../../protocols/{*,shared/*}/README.md', {
  query: '?raw',
  import: 'default',
});

export async function ruleText(rule: string): Promise<string> {
  return ruleTextIn(await Promise.all(Object.values(readmes).map((load) => load())), rule);
}

export async function chosenRules(choice: RuleChoice): Promise<WrittenRule[]> {
  const readme = await readmes[`../../../../../protocols/${choice.folder}/README.md`]?.();
  return chosenRulesIn(readme ?? '', choice);
}
