<script lang="ts">
  import type { RoomProtocolName } from '#protocols/registry.ts';
  import type { Behaviour } from '#protocols/shared/checking/behaviour.ts';
  import { formatFailure } from '#protocols/shared/contract/sandbox.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { LiarView } from '../evidence/forensics.ts';
  import { getLieEditorOpener } from '../menu/lie-editor-context.ts';
  import LieLog from './LieLog.svelte';
  import LiePicker from '../menu/LiePicker.svelte';
  import LieValue from './LieValue.svelte';

  /** Shows the active lies of this tab's replica and the lies that it has told, and lets the user add another. */
  interface Props {
    readonly protocol: RoomProtocolName;
    readonly liar: LiarView;
    readonly isLeader: boolean;
    /** Sets the lies of this tab's replica. Absent while the user views the past. */
    readonly onBehave: ((behaviours: readonly Behaviour[]) => void) | undefined;
  }
  const { protocol, liar, isLeader, onBehave }: Props = $props();
  const isLying = $derived(liar.lying.length > 0);
  const status = $derived.by(() => {
    if (!isLying) return `Your replica is honest${liar.lies.length > 0 ? ' again' : ''}`;
    if (liar.isLoading) return 'Your replica loads its lie…';
    return liar.isDeclared ? 'Your replica lies' : 'Your lie has changed nothing yet';
  });
  const write = getLieEditorOpener();
  let isAdding = $state(false);

  function add(behaviours: readonly Behaviour[]) {
    isAdding = false;
    onBehave?.(behaviours);
  }
</script>

<section class="stack" aria-label="My lies">
  <p class={['status', { 'tone-fail': liar.isDeclared }]}><Text value={status} /></p>
  {#each liar.lying as { what }, i (i)}
    <p><Text value={liar.titles[i]} /> <span class="soft" translate="no">({what})</span></p>
  {/each}
  {#if liar.waitsFor !== null}
    <p class="tone-unknown"><Text value="It waits for {liar.waitsFor}." /></p>
  {/if}
  {#if liar.own?.failure}
    <p class="tone-fail" role="alert">
      <Text value="Your own lie has ended." />
      <span translate="no">{formatFailure(liar.own.failure)}</span>
    </p>
  {/if}
  {#if liar.receivers.length > 0}
    <ul class="stack tight" aria-label="Who got what">
      {#each liar.receivers as version, i (i)}
        <li><Text value="To {version.names}:" /> <LieValue {version} /></li>
      {/each}
    </ul>
  {/if}
  {#if liar.isDeclared}<p class="soft">Everybody sees that you lie, but not to whom.</p>{/if}
  {#if liar.lies.length > 0}<LieLog lies={liar.lies} />{/if}
  {#if onBehave}
    <div class="wrap">
      <button
        class="compact"
        type="button"
        aria-expanded={isAdding}
        onclick={() => (isAdding = !isAdding)}
      >
        Add a lie
      </button>
      {#if liar.own && write}
        <button class="compact" type="button" onclick={write}>Edit it, and see its messages</button>
      {/if}
    </div>
    {#if isAdding}<LiePicker {protocol} {liar} {isLeader} onBehave={add} onWrite={write} />{/if}
  {/if}
</section>

<style>
  section {
    grid-template-columns: minmax(0, 1fr);
  }

  .status {
    font-weight: var(--semibold);
  }
</style>
