import { expect, test } from 'vitest';
import { nonEmpty } from '../../../setup/present.ts';
import { readSources } from '../../../setup/parsed-sources.ts';
import { translationRemedies, translationViolations } from '../../../setup/translation-rules.ts';

/** It writes its children itself. */
const textComponent = 'src/lib/ui/base/translation/Text.svelte';
/** sentences.browser.test.ts shows with it that the rules are enough. */
const sample = 'tests/ui/base/translation/AllowedMarkup.svelte';

test('every component keeps the rules of src/lib/ui/base/translation/README.md', () => {
  const components = readSources().filter(
    ({ path }) => path === sample || (/^src\/.*\.svelte$/.test(path) && path !== textComponent),
  );
  const found = nonEmpty(components).flatMap(({ path, text }) =>
    translationViolations(text).map(
      ({ rule, start }) =>
        `${path}:${text.slice(0, start).split('\n').length} ${translationRemedies[rule]}`,
    ),
  );
  expect(found).toEqual([]);
});

test.each([
  ['expression', '<p>{a}</p>'],
  ['expression', '{#each all as a}<li>{a}</li>{/each}'],
  ['expression', '{#await a}<p></p>{:catch error}<p>{error}</p>{/await}'],
  ['expression', '<Sheet><p>{a}</p></Sheet>'],
  ['expression', `<p translate={a ? 'no' : undefined}>{a}</p>`],
  ['expression', '<div translate="no"><p translate="yes">{a}</p></div>'],
  ['expression', '{#key a}<p>{b}</p>{/key}'],
  ['expression', '{#key a}{#each all as a}<p>{a}</p>{/each}{/key}'],
  ['loose', 'Words'],
  ['loose', '<p>{#if a}Words{/if}</p>'],
  ['loose', '<p>{#key a}{a}{/key}</p>'],
  ['loose', '{#snippet one()}Words{/snippet}'],
  ['loose', '<Sheet>Words</Sheet>'],
  ['mixed', '<p>Words {#if a}<b>more</b>{/if}</p>'],
  ['mixed', '<p>Words {@render more()}</p>'],
  ['mixed', '<p>Words <Other /></p>'],
  ['mixed', '<p>Words <span translate="no">{a}</span></p>'],
  ['mixed', '<p>Words <em><Text value={a} /></em></p>'],
  ['mixed', '<p>Words <i class:on={a}></i></p>'],
  ['mixed', '<label>Words <select>{#each all as a}<option></option>{/each}</select></label>'],
  ['verbatim', '<p>Ana runs Raft.</p>'],
  ['plain', '<option><Text value={a} /></option>'],
  ['plain', '<svg><text><Text value={a} /></text></svg>'],
])('the rule “%s” refuses %s', (rule, markup) => {
  expect(translationViolations(markup).map((one) => one.rule)).toEqual([rule]);
});

test.each(['p', 'ReplicaTable'])('the rules ask nothing of a %s with translate="no"', (tag) => {
  const markup = `<${tag} translate="no">Ana has {a}{#if b} and <Other />{/if}</${tag}>`;
  expect(translationViolations(markup)).toEqual([]);
});
