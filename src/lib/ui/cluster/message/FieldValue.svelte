<!-- @component The value of one field, or what a folded part holds. -->
<script lang="ts">
  import { shortDigest } from '#protocols/shared/kit/encoding/digest.ts';
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import LieValue from '#ui/cluster/lies/told/LieValue.svelte';
  import { batchText } from '#ui/cluster/model/batch-text.ts';
  import { colouredValueIn } from '#ui/cluster/model/value-labels.ts';
  import type { FieldContent, FieldGroup } from './fields.ts';
  import {
    batchLabelOf,
    digestOriginText,
    moderatedCommand,
    type MessageReader,
  } from './message-text.ts';

  interface Props {
    readonly content: Exclude<FieldContent, FieldGroup>;
    readonly reader: MessageReader;
    /** Shows a command or a digest as one word. */
    readonly isBrief?: boolean;
  }
  const { content, reader, isBrief = false }: Props = $props();
</script>

{#if content.type === 'command'}
  {const batch = $derived({ command: moderatedCommand(content, reader.moderate) })}
  {#if isBrief}
    <LieValue version={batchLabelOf(batch)} />
  {:else}
    <LieValue
      version={{ text: batchText(batch), isVerbatim: true, value: colouredValueIn(batch) ?? '' }}
    />
    {#if content.writer}
      <span class="soft"><Text value="client: {reader.nameOf(content.writer)}" /></span>
    {/if}
  {/if}
{:else if content.type === 'digest'}
  {const known = $derived(reader.digests.find(({ digest }) => content.value.startsWith(digest)))}
  {#if !isBrief || !known?.batch}
    <code translate="no" title={content.value}>{shortDigest(content.value)}</code>
  {/if}
  {#if known?.batch}
    <LieValue version={batchLabelOf(known.batch)} />
  {:else if known && !isBrief}
    <span class="soft"><Text value={digestOriginText(known, reader.nameOf)} /></span>
  {/if}
{:else if content.type === 'number'}
  <span class="number" translate="no">
    {content.value}{content.label ? ` (${content.label})` : ''}
  </span>
{:else if content.type === 'boolean'}
  <span translate="no">{content.value}</span>
{:else if content.type === 'literal'}
  <span translate="no">{content.text}</span>
{:else if content.type === 'member'}
  <Text value={reader.nameOf(content.value)} />
{:else if content.type === 'client'}
  <Text value={reader.nameOf(content.owner)} />
{:else if content.type === 'opaque'}
  <span class="soft"><Text value="{pluralize(content.characters, 'character')}, not shown" /></span>
{:else}
  <span class="soft">none</span>
{/if}
