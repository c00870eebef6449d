<!-- @component The controls that change one field, or leave it out. -->
<script lang="ts">
  import type { FieldPath } from '#protocols/shared/checking/desk-act.ts';
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import { shortDigest } from '#protocols/shared/kit/encoding/digest.ts';
  import { isSame } from '#protocols/shared/kit/same.ts';
  import type { Change } from '#runtime/desk/edit.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { Field } from '#ui/cluster/message/fields.ts';
  import {
    batchLabelOf,
    digestOriginText,
    type MessageReader,
  } from '#ui/cluster/message/message-text.ts';
  import WordInput from './WordInput.svelte';
  import { changeAt, type Draft, type Preview } from './draft.ts';

  interface Props {
    readonly field: Field;
    readonly draft: Draft;
    readonly preview: Preview;
    readonly reader: MessageReader;
    /** The replicas that a person can name. */
    readonly members: readonly ReplicaId[];
    /** Whether the message with this one change still fits its schema. */
    readonly allows: (change: Change) => boolean;
    readonly onChange: (path: FieldPath, change: Change | null) => void;
  }
  const { field, draft, preview, reader, members, allows, onChange }: Props = $props();
  const { path, name, content } = $derived(field);

  /** A busy replica knows a hundred digests. */
  const digestsMax = 16;
  const anyDigest = '0'.repeat(64);

  const change = $derived(changeAt(draft, path));
  const isOmitted = $derived(change?.type === 'omit');
  const isItem = $derived(typeof path.at(-1) === 'number');
  const mayOmit = $derived(
    isItem ||
      ((content.type === 'group' || content.type === 'digest') && allows({ type: 'omit', path })),
  );
  const isDigest = $derived(
    content.type === 'digest' ||
      (content.type === 'none' && allows({ type: 'digest', path, value: anyDigest })),
  );
  const original = $derived('value' in content ? content.value : '');
  const value = $derived(change && 'value' in change ? change.value : original);
  const isChangedInside = $derived(
    draft.changes.some((one) => isSame(one.path.slice(0, path.length), path)),
  );

  /** The values of a digest or a member to choose from, each with its text. */
  const options = $derived.by((): (readonly [string, string])[] => {
    const offered = isDigest
      ? reader.digests.slice(0, digestsMax).map(({ digest }) => digest)
      : members;
    return [...new Set([String(original), String(value), ...offered])].map((one) => [
      one,
      isDigest ? digestText(one) : reader.nameOf(one as ReplicaId),
    ]);
  });

  function digestText(digest: string): string {
    if (digest === '') return 'none';
    const known = reader.digests.find((one) => one.digest === digest);
    const meaning = known?.batch
      ? batchLabelOf(known.batch).text
      : known && digestOriginText(known, reader.nameOf);
    return meaning ? `${meaning} (${shortDigest(digest)})` : shortDigest(digest);
  }

  function set(type: Change['type'], next: string | number | boolean) {
    onChange(path, next === original ? null : ({ type, path, value: next } as Change));
  }
</script>

<span class="row tight">
  {#if isOmitted}
    <strong class="tone-fail">left out</strong>
  {:else if content.type === 'group'}
    {#if isChangedInside}<strong class="tone-fail">edited</strong>{/if}
  {:else if content.type === 'command' && content.writer}
    <WordInput label="Word of {name}" {path} {change} {onChange} />
  {:else if content.type === 'number'}
    <input
      type="number"
      min="0"
      aria-label={name}
      class={{ changed: change }}
      value={Number.isNaN(value) ? '' : value}
      oninput={({ currentTarget }) => set('number', currentTarget.valueAsNumber)}
    />
  {:else if content.type === 'boolean'}
    <label class="row">
      <input
        type="checkbox"
        aria-label={name}
        checked={value === true}
        onchange={({ currentTarget }) => set('boolean', currentTarget.checked)}
      />
      <span translate="no">{value}</span>
    </label>
  {:else if !change && preview.digest && preview.digest.before === original}
    <span>
      <code translate="no">{shortDigest(preview.digest.after)}</code>
      <span class="soft">computed</span>
    </span>
  {:else if isDigest || content.type === 'member'}
    <select
      aria-label={name}
      translate="no"
      class={{ changed: change }}
      {value}
      onchange={({ currentTarget }) => set(isDigest ? 'digest' : 'member', currentTarget.value)}
    >
      {#each options as [option, text] (option)}<option value={option}>{text}</option>{/each}
    </select>
  {/if}
  {#if mayOmit}
    {const label = $derived(isOmitted ? 'Put back' : 'Leave out')}
    <button
      class="quiet"
      type="button"
      aria-label="{label} {name}"
      title={label}
      onclick={() => onChange(path, isOmitted ? null : { type: 'omit', path })}
    >
      {#if content.type === 'group' || isOmitted}
        <Text value={label} />
      {:else}
        <Icon name="close" size={14} />
      {/if}
    </button>
  {/if}
</span>

<style>
  .row {
    min-width: 0;
    min-height: var(--field-height);
  }

  button {
    flex: none;
    min-height: var(--field-height);
    padding: 0 var(--s1);
    font-weight: var(--regular);
    text-decoration: underline;
  }
</style>
