<script lang="ts">
  import { lunchKey } from '#protocols/shared/contract/service/lunch.ts';
  import type { HallGuestState } from '#runtime/hall/guest.ts';
  import { hallLimits, type HallPut } from '#runtime/hall/messages.ts';
  import { hallWriteLimits } from '#runtime/hall/write-queue.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import WordButtons from '#ui/panels/controls/commands/WordButtons.svelte';
  import { writesClosedLabels, describeHallWrite } from './hall-text.ts';

  /** The form with which a guest writes to the cluster. It also shows the rate limit and the cluster's answers. */
  interface Props {
    readonly guestState: HallGuestState;
    /** Sends a write to the cluster. Returns whether it was sent. */
    readonly onWrite: (put: HallPut) => boolean;
  }
  const { guestState, onWrite }: Props = $props();
  const { writing, writeAt, writes, isHostReachable, cluster } = $derived(guestState);
  const id = $props.id();

  let key = $state('');
  let value = $state('');
  let problem = $state('');

  let seconds = $state(0);
  $effect(() => {
    const count = () => (seconds = Math.max(0, Math.ceil((writeAt - performance.now()) / 1_000)));
    count();
    const timer = setInterval(count, 250);
    return () => clearInterval(timer);
  });

  function send(event: SubmitEvent) {
    event.preventDefault();
    const put = { key: key.trim().toWellFormed(), value: value.trim().toWellFormed() };
    if (put.key === '' && put.value === '') problem = 'Press a word, or type a value.';
    else submit({ ...put, key: put.key || lunchKey });
  }

  function submit(put: HallPut) {
    if (onWrite(put)) problem = '';
    else if (isHostReachable) problem = 'Not sent. Your last write still waits for its answer.';
    else problem = 'Not sent. The lecturer’s tab is not connected.';
  }
</script>

<div class="stack">
  <div class="words">
    <WordButtons
      disabled={writing !== 'open'}
      onPress={(word) => submit({ key: lunchKey, value: word })}
    />
  </div>
  <form onsubmit={send}>
    <label for="{id}-key">Key</label>
    <label for="{id}-value">Value</label>
    <input
      id="{id}-key"
      placeholder={lunchKey}
      maxlength={hallLimits.keyCharactersMax}
      autocomplete="off"
      autocapitalize="none"
      translate="no"
      bind:value={key}
    />
    <input
      id="{id}-value"
      placeholder="a word"
      maxlength={hallLimits.valueCharactersMax}
      autocomplete="off"
      autocapitalize="none"
      translate="no"
      bind:value
    />
    <button class="primary" aria-describedby="{id}-quota" disabled={writing !== 'open'}>
      Write
    </button>
  </form>
  <p id="{id}-quota" class="small soft number">
    {#if writing !== 'open'}
      <Text value={writesClosedLabels[writing]} />
    {:else if seconds > 0}
      <Text value="You can write again in {seconds} s." />
    {:else}
      <Text
        value="You can write once in {hallWriteLimits.pauseMsMin /
        1_000} s, and less often when many
        write."
      />
    {/if}
  </p>
  <div role="status">
    {#if problem}
      <p class="small tone-fail"><Text value={problem} /></p>
    {/if}
    <ol aria-label="Your writes">
      {#each writes.slice(0, 2) as write (write.id)}
        <li class="small">
          <span class="mono" translate="no"><bdi>{write.key}</bdi> = <bdi>{write.value}</bdi></span>
          <span class={{ 'tone-fail': write.lossId !== undefined }}>
            <Text value={describeHallWrite(write, cluster)} />
          </span>
        </li>
      {/each}
    </ol>
  </div>
</div>

<style>
  .stack {
    width: min(100%, 32em);
    margin-inline: auto;
    font-size: var(--t-m);
  }

  .words {
    display: grid;
    gap: var(--s2);
    height: var(--touch);
  }

  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 1fr) auto;
    gap: var(--s1) var(--s2);
  }

  label + input {
    grid-column: 1;
  }

  li {
    overflow-wrap: anywhere;
  }

  li .mono {
    font-weight: var(--semibold);
  }
</style>
