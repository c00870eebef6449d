<!-- @component Fields of a whole message, one in each row. A part is drawn only when a person unfolds it. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { SvelteMap } from 'svelte/reactivity';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import { formatShortList } from '#ui/base/kit/text/names.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import FieldValue from './FieldValue.svelte';
  import type { Field } from './fields.ts';
  import type { MessageReader } from './message-text.ts';

  interface Props {
    readonly fields: readonly Field[];
    readonly reader: MessageReader;
    /** A second column, in which a person changes the field. */
    readonly editor?: Snippet<[Field]> | undefined;
  }
  const { fields, reader, editor }: Props = $props();

  /** A list may have thousands of items. Each press shows this many more. */
  const pageLength = 16;
  /** How many fields each unfolded part shows, by its path. */
  const shown = new SvelteMap<string, number>();

  function toggle(key: string) {
    if (!shown.delete(key)) shown.set(key, pageLength);
  }
</script>

{#snippet rows(some: readonly Field[])}
  {#each some as field (field.path.join('.'))}
    {const { name, content } = $derived(field)}
    <li>
      {#if content.type === 'group'}
        {const key = $derived(field.path.join('.'))}
        {const count = $derived(shown.get(key))}
        <div class="group">
          <button
            class="quiet"
            type="button"
            aria-expanded={count !== undefined}
            onclick={() => toggle(key)}
          >
            <span class="name">
              <span class="arrow"><Icon name="down" size={14} /></span>
              <span translate="no">{name}</span>
            </span>
            <span class="value">
              {#if content.summary}<Text value={content.summary} />{/if}
              {#if content.subject}<FieldValue content={content.subject} {reader} isBrief />{/if}
              {#if content.signers.length > 0}
                {const names = $derived(content.signers.map(reader.nameOf))}
                <span class="soft">
                  <Text value="signed by {formatShortList(names, names.length)}" />
                </span>
              {/if}
            </span>
          </button>
          {@render editor?.(field)}
        </div>
        {#if count !== undefined}
          <ul class="nested">
            {@render rows(content.fields(count))}
            {#if content.length > count}
              <li>
                <button
                  class="quiet"
                  type="button"
                  onclick={() => shown.set(key, count + pageLength)}
                >
                  <Text value="Show more: {content.length - count} left" />
                </button>
              </li>
            {/if}
          </ul>
        {/if}
      {:else}
        <div class={['field', { editable: editor }]}>
          <span class="name" translate="no">{name}</span>
          <span class="value"><FieldValue {content} {reader} /></span>
          {@render editor?.(field)}
        </div>
      {/if}
    </li>
  {/each}
{/snippet}

<ul class="small" aria-label="Fields">
  {@render rows(fields)}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 2px;
  }

  .nested {
    margin: 2px 0 0 3px;
    padding-left: 6px;
    border-left: 1px solid var(--line-strong);
  }

  .field,
  .group,
  button {
    display: grid;
    grid-template-columns: minmax(var(--field-name-width, 7.5em), max-content) minmax(0, 1fr);
    gap: 0 var(--s2);
    align-items: center;
    min-height: 26px;
  }

  .editable {
    grid-template-columns: minmax(var(--field-name-width, 7.5em), max-content) repeat(
        2,
        minmax(0, 1fr)
      );
  }

  .group {
    grid-template-columns: minmax(0, 1fr) auto;
  }

  button {
    min-height: var(--field-height, 32px);
    padding: 0;
    font-weight: var(--regular);
    text-align: left;
    border: 0;
    outline-offset: -2px;
  }

  li > button {
    display: block;
    text-decoration: underline;
  }

  .name,
  .value {
    display: flex;
    align-items: center;
    min-width: 0;
    overflow-wrap: anywhere;
  }

  .name {
    color: var(--ink-soft);
    white-space: nowrap;
  }

  .arrow {
    display: grid;
    margin-right: 2px;
  }

  [aria-expanded='false'] .arrow {
    rotate: -90deg;
  }

  .value {
    flex-wrap: wrap;
    gap: 0 var(--s2);
  }
</style>
