import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { listFolder } from '#cli/setup/files.mjs';
import type { RuleSelection } from '#protocols/shared/contract/display/guide.ts';
import { protocolNamed, protocolNames, type ProtocolName } from '#protocols/registry.ts';
import { selectReadmeRules, findRuleText } from '#ui/cluster/diagram/readme-rules.ts';
import { nonEmpty, present } from '../../../setup/present.ts';

const pathOf = (folder: string) => `protocols/${folder}/README.md`;
const shared = listFolder('protocols/shared').map((name) => `shared/${name}`);
const readmes = [...listFolder('protocols'), ...shared]
  .map(pathOf)
  .filter(existsSync)
  .map((path) => readFileSync(path, 'utf8'));
const ruleText = (rule: string) => findRuleText(readmes, rule);
const chosenRules = (choice: RuleSelection) =>
  selectReadmeRules(readFileSync(pathOf(choice.folder), 'utf8'), choice);

test('each rule that an event names has a text', () => {
  const named = ['raft', 'pbft', 'tendermint', 'hotstuff'].flatMap((protocol) => {
    const text = readFileSync(`protocols/${protocol}/events.ts`, 'utf8');
    return text.match(/\b([RPHC]|TM)\d+(?=')/g) ?? [];
  });
  expect(new Set(named).size).toBeGreaterThan(30);
  for (const rule of nonEmpty(new Set(named))) expect(ruleText(rule), rule).toMatch(/^\S.{10,}/);
  expect(ruleText('R17')).toBe(
    'Figure 8: a leader commits only entries of its own term by counting',
  );
});

// The protocol `small` exists only in tests, and has no README.
const documented = protocolNames.filter((name: string) => name !== 'small');

test.each(documented)('the page of %s finds its rules, each once', async (name) => {
  const choice = present((await protocolNamed(name).guide()).rules);
  const rules = chosenRules(choice);
  const ids = rules.map(({ id }) => id);
  expect(ids.slice(0, choice.keyRuleIds.length)).toEqual(choice.keyRuleIds);
  expect(ids).toEqual([...new Set(ids)]);
  expect(ids.length).toBeGreaterThan(8);
  for (const { id, text } of nonEmpty(rules)) {
    expect(text, id).toMatch(/^[^`|]{20,}$/);
    expect(ruleText(id), id).toBe(text);
  }
});

test('a form gets only the rules that hold for it, and none that is not built', async () => {
  const idsOf = async (name: ProtocolName) => {
    const rules = chosenRules(present((await protocolNamed(name).guide()).rules));
    return rules.map(({ id }) => id);
  };
  expect(await idsOf('hotstuff')).not.toContain('C10');
  expect(await idsOf('jolteon')).not.toContain('C6');
  expect(await idsOf('pbft')).toHaveLength(31);
});
