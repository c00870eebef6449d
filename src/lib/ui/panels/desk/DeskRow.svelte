<script lang="ts">
  import type { DeskCommand, RowView } from '#runtime/tab/desk-view.ts';
  import { eraColour } from '#ui/base/kit/graphics/colours.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { batchText, putValueOf } from '#ui/cluster/model/batch-text.ts';
  import { colouredValueIn, filteredValueColour } from '#ui/cluster/model/value-labels.ts';
  import { isOnItsWay, rowTextOf, type RowWording } from './row-text.ts';

  /** One message in the desk's list. A press opens it. A waiting or held one also has its acts, each in one press. */
  interface Props {
    readonly row: RowView;
    readonly wording: RowWording;
    readonly isOpen: boolean;
    readonly onOpen: () => void;
    readonly onAct: (command: DeskCommand) => void;
  }
  const { row, wording, isOpen, onOpen, onAct }: Props = $props();
  const { title, peers, fields, marks } = $derived(rowTextOf(row, wording));
  const name = $derived(`${title} ${peers}`.trim());
  const isWaiting = $derived(isOnItsWay(row));
  const word = $derived(
    row.carries && !isWaiting ? (putValueOf(row.carries) ?? batchText(row.carries)) : '',
  );
  const colour = $derived(
    filteredValueColour(row.carries && (colouredValueIn(row.carries) ?? row.carries.label ?? null)),
  );

  const networkActs = [
    { type: 'repeat', label: 'Repeat', icon: 'copy' },
    { type: 'hold', label: 'Hold', icon: 'pause' },
    { type: 'release', label: 'Release', icon: 'play' },
  ] as const;
  const mainActs = [
    { type: 'deliver', label: 'Deliver' },
    { type: 'drop', label: 'Drop' },
  ] as const;
  const isOffered = ({ type }: { readonly type: RowView['acts'][number] }) =>
    row.acts.includes(type);
</script>

<li
  class={{ open: isOpen }}
  style:--era={isWaiting ? eraColour(row.summary?.term ?? null, wording.terms.firstEra) : undefined}
>
  <button
    class="words quiet"
    type="button"
    data-row={row.id}
    aria-current={isOpen}
    disabled={row.summary === null}
    onclick={onOpen}
  >
    <span class="line">
      <b class={{ ellipsis: !isWaiting }}><Text value={title} /></b>
      {#if row.count > 1}
        <span class="soft number"><Text value="×{row.count}" /></span>
      {/if}
      <span class="peers soft ellipsis"><Text value={peers} /></span>
    </span>
    <span class="line content">
      {#each fields.match(/[^,\s][^,]*,?/g) ?? [] as field, i (i)}
        <span class="soft number"><Text value={field} /></span>
      {/each}
      {#if word}
        <b class="chip word ellipsis" translate="no" style:background={colour}>{word}</b>
      {/if}
      {#each marks as mark (mark)}
        <b class="chip wash-fail"><Text value={mark} /></b>
      {/each}
    </span>
  </button>
  {#if isWaiting || row.state === 'held'}
    <div class="acts row tight">
      {#each mainActs.filter(isOffered) as { type, label } (type)}
        <button
          class="compact"
          type="button"
          aria-label="{label}: {name}"
          onclick={() => onAct({ type, ids: [row.id] })}
        >
          <Text value={label} />
        </button>
      {/each}
      {#each isWaiting ? networkActs.filter(isOffered) : [] as { type, label, icon } (type)}
        <button
          class="icon quiet"
          type="button"
          aria-label="{label}: {name}"
          title={label}
          onclick={() => onAct({ type, ids: [row.id] })}
        >
          <Icon name={icon} size={16} />
        </button>
      {/each}
    </div>
  {/if}
</li>

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    border-left: 4px solid var(--era, transparent);
  }

  .open {
    background: var(--raised);
    border-left-color: var(--ink);
    box-shadow:
      0 1px var(--line),
      0 -1px var(--line);
  }

  button.words {
    display: grid;
    flex: 1 1 11rem;
    grid-template-columns: minmax(0, 1fr);
    gap: 1px;
    min-width: 0;
    padding: var(--s1) var(--s2);
    color: inherit;
    font-weight: var(--regular);
    line-height: 1.25;
    text-align: left;
    border: 0;
    border-radius: 0;
    outline-offset: -2px;
    overflow-wrap: anywhere;
  }

  .words:disabled {
    cursor: default;
  }

  .line {
    display: flex;
    gap: var(--s1);
    align-items: baseline;
  }

  .content {
    flex-wrap: wrap;
    row-gap: 1px;
  }

  .line:not(.content) .number {
    flex: none;
  }

  .peers {
    flex-shrink: 3;
    margin-left: auto;
  }

  .chip {
    flex: none;
    padding-inline: 5px;
    border-radius: 4px;
  }

  .word {
    max-width: 50%;
    color: var(--on-term);
  }

  .acts {
    --touch: 36px;

    padding: 2px var(--s2) var(--s1);
  }

  .compact {
    padding-inline: var(--s2);
  }
</style>
