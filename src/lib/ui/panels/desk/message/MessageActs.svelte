<!-- @component The buttons below an open message. They stay in sight while its fields scroll. -->
<script lang="ts">
  import type { DeskCommand, RowView } from '#runtime/tab/desk-view.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { DeskPanelView } from '../desk-panel-view.ts';

  interface Props {
    readonly view: DeskPanelView;
    readonly row: RowView;
    /** What the key signs. */
    readonly remark: string;
    /** What the last act on this message has done. */
    readonly done: string;
    /** Why the edit or the last act fails; empty if neither does. */
    readonly error: string;
    /** The button that sends the ticked versions; `null` if the message has no receivers to tick. */
    readonly send: { readonly label: string; readonly isReady: boolean } | null;
    /** Whether the edit can be kept for the next message of its kind. */
    readonly mayPrepare: boolean;
    readonly onAct: (command: DeskCommand) => void;
    readonly onSend: () => void;
    readonly onPrepare: () => void;
  }
  const { view, row, remark, done, error, send, mayPrepare, onAct, onSend, onPrepare }: Props =
    $props();

  const labels = {
    drop: 'Drop',
    hold: 'Hold',
    release: 'Release',
    repeat: 'Repeat',
    deliver: 'Deliver',
  } as const;

  /** The ticked receivers decide where a held outgoing message goes. */
  const isSentByTicks = $derived(
    send !== null && row.heldFor.length > 0 && row.direction === 'out',
  );
  const acts = $derived(
    (Object.keys(labels) as (keyof typeof labels)[]).filter(
      (act) =>
        row.acts.includes(act) && !(isSentByTicks && (act === 'deliver' || act === 'repeat')),
    ),
  );
</script>

<footer class="stack tight small">
  <p class={{ 'tone-fail': error, soft: !error }} role="status">
    {#if !error}
      <strong><Text value={done} /></strong>
    {/if}
    <Text value={error || remark} />
  </p>
  {#if mayPrepare && !view.mayStopClocks}
    <p>
      The clocks run here, so this edit may come too late. The next message can leave with it at
      once.
    </p>
    <button type="button" onclick={onPrepare}>
      <Text value="Use it for the next {row.kind}" />
    </button>
  {/if}
  <div class="wrap">
    {#each acts as act (act)}
      <button
        type="button"
        class={{ primary: act === 'deliver' && !send?.isReady && !remark }}
        onclick={() => onAct({ type: act, ids: [row.id] })}
      >
        <Text value={act === 'deliver' && row.direction === 'out' ? 'Send' : labels[act]} />
      </button>
    {/each}
    {#if send}
      <button
        class={['send', { primary: send.isReady }]}
        type="button"
        aria-disabled={!send.isReady}
        onclick={() => send.isReady && onSend()}
      >
        <Text value={send.label} />
      </button>
    {/if}
  </div>
</footer>
{#if mayPrepare && view.mayStopClocks}
  <button class="quiet small later" type="button" onclick={onPrepare}>
    <Text value="Use it for the next {row.kind}" />
  </button>
{/if}

<style>
  footer {
    position: sticky;
    bottom: calc(-1 * var(--s3));
    margin: calc(-1 * var(--s1)) calc(-1 * var(--s3));
    padding: var(--s1) var(--s3);
    background: var(--raised);
  }

  strong {
    color: var(--ink);
  }

  button {
    min-height: max(38px, var(--field-height));
    padding-inline: var(--s3);
  }

  .send {
    flex: 1;
  }

  .later {
    justify-self: end;
    min-height: 26px;
    padding: 0;
    font-weight: var(--regular);
    text-decoration: underline;
  }
</style>
