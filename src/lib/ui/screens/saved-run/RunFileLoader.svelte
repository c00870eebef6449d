<script lang="ts">
  import type { ReplayReport } from '#runtime/replay/report.ts';
  import type { LoadingProgress, RunFile } from './replay-file.ts';
  import type { SavedRoom } from './saved-room.svelte.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** Plays a saved run again. People choose the file, or drop it anywhere on the page. */
  interface Props {
    /** The moment to show first, in ms since 1970. */
    readonly at?: number;
    readonly onShow: (room: SavedRoom, file: File) => void;
  }
  const { at = 0, onShow }: Props = $props();

  let section: HTMLElement | null;
  let chosen = $state.raw<File | null>(null);
  const name = $derived(chosen?.name ?? '');
  /** The current phase of processing the file. `share` is its progress, from 0 to 1. */
  let work = $state<'Playing' | 'Drawing' | null>(null);
  let share = $state(0);
  let opened = $state.raw<RunFile | null>(null);
  let report = $state.raw<ReplayReport | null>(null);
  /** Whether the file has untrusted code that has not run. */
  let hasCode = $state(false);
  /** Why the file cannot be played; empty if it can. */
  let problem = $state('');
  let running: AbortController | null = null;
  $effect(() => () => running?.abort());
  const result = $derived(hasCode ? null : report);
  /** A file with a chronicle can be watched while its recordings are replayed, and whatever comes of that. */
  const isWatchable = $derived(work !== 'Drawing' && (opened?.hasChronicle || (report && !work)));

  const tones = { equal: 'ok', different: 'fail', 'not replayed': 'unknown' } as const;

  async function open(file: File) {
    chosen = file;
    opened = null;
    report = null;
    hasCode = false;
    section?.scrollIntoView();
    await during('Playing', async ({ signal }) => {
      const { RunFile } = await import('./replay-file.ts');
      opened = await RunFile.open(file, signal);
    });
  }

  async function play(file: File | undefined) {
    if (!file || work) return;
    await open(file);
    if (opened) await replay('skip');
  }

  const replay = (foreignCode: 'skip' | 'record') =>
    during('Playing', async (progress) => {
      const replayed = await opened?.replay(foreignCode, progress);
      report = replayed?.report ?? null;
      hasCode = foreignCode === 'skip' && Boolean(replayed?.hasForeignCode);
    });

  const show = () =>
    during('Drawing', async (progress) => {
      const file = chosen;
      if (opened && file) onShow(await opened.show(progress, at), file);
    });

  /** Shows `file` without a press, unless only its untrusted code could tell what its replicas did. */
  export async function watch(file: File) {
    if (work) return;
    await open(file);
    if (opened && !opened.hasChronicle) await replay('skip');
    if (isWatchable && !hasCode) await show();
  }

  async function during(
    what: 'Playing' | 'Drawing',
    doIt: (progress: LoadingProgress) => Promise<void>,
  ) {
    work = what;
    share = 0;
    problem = '';
    running?.abort();
    const mine = (running = new AbortController());
    const { signal } = mine;
    try {
      await doIt({ signal, onProgress: (done) => (share = done) });
    } catch (error) {
      const why = error instanceof Error ? error.message : String(error);
      if (running === mine) problem = signal.aborted ? 'Cancelled.' : why;
    }
    if (running === mine) work = null;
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
      accept=".gz,.run,.html,.htm"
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
    {:else if hasCode}
      <p>
        This run has code that people wrote. It would run in a sandbox, where it reaches no key, no
        storage and no network.
      </p>
    {:else if result}
      <p>
        <strong class="tone-{tones[result.state]}"><Text value="{result.title}." /></strong>
      </p>
    {/if}
  </div>
  {#if isWatchable}
    <button class="primary" type="button" onclick={show}>
      <Icon name="play" />Watch this room
    </button>
  {/if}
  {#if work}<button type="button" onclick={() => running?.abort()}>Cancel</button>{/if}
  {#if hasCode && !work}
    <button type="button" onclick={() => replay('record')}>Run the code and replay</button>
  {/if}
  {#if result && !work}
    {#if result.difference}
      {const { title, event, recorded, now, because } = $derived(result.difference)}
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
      {#if because !== ''}
        <p class="small"><Text value={because} /></p>
      {/if}
    {/if}
    <ul class="small number">
      {#each result.incarnations as incarnation, i (i)}
        <li>
          <strong><Text value={incarnation.title} /></strong>:
          <span class="tone-{tones[incarnation.state]}"><Text value={incarnation.result} /></span>
          {#each incarnation.gaps as gap (gap)}
            <span class="soft">
              <Text value={gap} />
            </span>
          {/each}
        </li>
      {/each}
      {#each result.gaps as gap (gap)}
        <li><Text value={gap} /></li>
      {/each}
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
