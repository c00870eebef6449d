<script lang="ts">
  import type { ReplayedRunFile, LoadingProgress, SavedRoom } from './replay-file.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** Plays a saved run again. People choose the file, or drop it anywhere on the page. */
  interface Props {
    readonly onShow: (room: SavedRoom) => void;
  }
  const { onShow }: Props = $props();

  let section: HTMLElement | null;
  let name = $state('');
  /** The current phase of processing the file. `share` is its progress, from 0 to 1. */
  let work = $state<'Playing' | 'Drawing' | null>(null);
  let share = $state(0);
  let played = $state.raw<ReplayedRunFile | null>(null);
  /** Why the file cannot be played; empty if it can. */
  let problem = $state('');
  let running: AbortController | null = null;
  $effect(() => () => running?.abort());
  const result = $derived(played?.runCode ? null : played?.report);
  /** Whether to open the player automatically once the replay has finished. */
  let isWatching = false;

  const tones = { equal: 'ok', different: 'fail', 'not replayed': 'unknown' } as const;

  async function play(file: File | undefined) {
    if (!file || work) return;
    name = file.name;
    played = null;
    isWatching = false;
    section?.scrollIntoView();
    await during('Playing', async (progress) => {
      const { replayRunFile } = await import('./replay-file.ts');
      played = await replayRunFile(file, progress);
    });
  }

  const show = () =>
    during('Drawing', async (progress) => {
      if (played) onShow(await played.show(progress));
    });

  export async function watch(file: File) {
    await play(file);
    isWatching = true;
    if (result) await show();
  }

  async function runCode() {
    await during('Playing', async (progress) => {
      played = (await played?.runCode?.(progress)) ?? null;
    });
    if (result && isWatching) await show();
  }

  async function during(
    what: 'Playing' | 'Drawing',
    doIt: (progress: LoadingProgress) => Promise<void>,
  ) {
    work = what;
    share = 0;
    problem = '';
    running = new AbortController();
    const { signal } = running;
    try {
      await doIt({ signal, onProgress: (done) => (share = done) });
    } catch (error) {
      const why = error instanceof Error ? error.message : String(error);
      problem = signal.aborted ? 'Cancelled.' : why;
    }
    work = null;
  }
</script>

<svelte:window
  ondragover={(event) => event.preventDefault()}
  ondrop={(event) => {
    event.preventDefault();
    void play(event.dataTransfer?.files[0]);
  }}
/>

<section class="stack" aria-label="Replay" bind:this={section}>
  <label class="stack">
    Play a saved run again: choose its file, or drop it on this page.
    <input
      type="file"
      accept=".gz,.html"
      disabled={work !== null}
      onchange={({ currentTarget: field }) => {
        void play(field.files?.[0]);
        field.value = '';
      }}
    />
  </label>
  <div role="status">
    {#if work}
      <p class="number"><Text value="{work} {name}: {Math.floor(100 * share)} %" /></p>
      <progress value={share} aria-label="Replay"></progress>
    {:else if problem !== ''}
      <p class="tone-fail"><Text value="{name}: {problem}" /></p>
    {:else if played?.runCode}
      <p>
        This run has code that people wrote. It would run in a sandbox, where it reaches no key, no
        storage and no network.
      </p>
    {:else if result}
      <p><strong class="tone-{tones[result.state]}"><Text value="{result.title}." /></strong></p>
    {/if}
  </div>
  {#if work}<button type="button" onclick={() => running?.abort()}>Cancel</button>{/if}
  {#if played?.runCode && !work}
    <button class="primary" type="button" onclick={runCode}>Run the code and replay</button>
  {/if}
  {#if result && !work}
    <button class="primary" type="button" onclick={show}>
      <Icon name="play" />Watch this room
    </button>
    {#if result.difference}
      {@const { title, event, recorded, now, because } = result.difference}
      <dl class="facts">
        <dt>First difference</dt>
        <dd><Text value={title} /></dd>
        <dt>After</dt>
        <dd><Text value={event} /></dd>
        <dt>Recorded</dt>
        <dd><code translate="no">{recorded}</code></dd>
        <dt>Now</dt>
        <dd><code translate="no">{now}</code></dd>
      </dl>
      {#if because !== ''}<p class="small"><Text value={because} /></p>{/if}
    {/if}
    <ul class="small number">
      {#each result.incarnations as incarnation, i (i)}
        <li>
          <strong><Text value={incarnation.title} /></strong>:
          <span class="tone-{tones[incarnation.state]}"><Text value={incarnation.result} /></span>
          {#each incarnation.gaps as gap (gap)}<span class="soft">
              <Text value={gap} />
            </span>{/each}
        </li>
      {/each}
      {#each result.gaps as gap (gap)}<li><Text value={gap} /></li>{/each}
    </ul>
  {/if}
</section>

<style>
  section {
    grid-template-columns: minmax(0, 1fr);
    overflow-wrap: anywhere;
  }

  label {
    gap: var(--s2) var(--s3);
    font-size: inherit;
  }

  button {
    justify-self: start;
  }

  dl {
    grid-template-columns: auto minmax(0, 1fr);
  }
</style>
