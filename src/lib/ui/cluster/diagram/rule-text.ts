/** The texts of the protocols' rules, from the README of each protocol. Loaded only when somebody asks for a rule. */
import type { RuleSelection } from '#protocols/shared/contract/display/guide.ts';
import { selectReadmeRules, findRuleText, type ReadmeRule } from './readme-rules.ts';

/** A function, so that Node can import this file without Vite. */
const readmes = (): Record<string, () => Promise<string>> =>
  import.meta.glob<string>('../../../../../protocols/{*,shared/*}/README.md', {
    query: '?raw',
    import: 'default',
  });

export async function loadRuleText(rule: string): Promise<string> {
  return findRuleText(await Promise.all(Object.values(readmes()).map((load) => load())), rule);
}

export async function loadProtocolRules(choice: RuleSelection): Promise<ReadmeRule[]> {
  const readme = await readmes()[`../../../../../protocols/${choice.folder}/README.md`]?.();
  return selectReadmeRules(readme ?? '', choice);
}
