<script lang="ts">
  import { tick } from 'svelte';
  import { includeNamesLabel } from '#runtime/replay/anonymous-run.ts';
  import { downloadFile } from '#ui/base/kit/download.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { describeVerdict } from '#ui/cluster/timeline/timeline-check.ts';
  import { findOperation, slowestOperationsOf } from '#ui/cluster/timeline/timeline.ts';
  import { anonymousWordingOf, type Wording } from '#ui/cluster/timeline/wording.ts';
  import PicturePage from '#ui/panels/picture/PicturePage.svelte';
  import { figureOf, type Figure } from './figures.ts';
  import { reportHtml } from './report-html.ts';
  import type { TimelineState } from './timeline-state.svelte.ts';
  import TimelineDrawing from './TimelineDrawing.svelte';

  /** The content of *Save the report*. */
  const { view, wording: shown }: { view: TimelineState; wording: Wording } = $props();

  const operationsMax = 5;

  let hasNames = $state(false);
  let status = $state('');
  /** What is being drawn for the file, out of sight. */
  let drawing = $state.raw<{ figures: readonly Figure[]; wording: Wording } | null>(null);
  const pages: PicturePage[] = $state([]);

  async function save() {
    status = 'Drawing the pictures.';
    await view.check();
    const { timeline, verdicts } = view;
    const wording = hasNames ? shown : anonymousWordingOf(timeline.recorder, shown);
    const slowest = slowestOperationsOf(timeline, operationsMax).map(({ id }) =>
      findOperation(timeline, id),
    );
    const figures = [null, ...slowest].map((found) => figureOf(timeline, found, wording));
    drawing = { figures, wording };
    await tick();
    const files = await Promise.all(figures.map(async (_, i) => pages[i]?.capture()));
    drawing = null;
    const drawn = figures.flatMap((figure, i) => (files[i] ? [[figure, files[i]] as const] : []));
    // The sheet was closed meanwhile.
    if (drawn.length < figures.length) return;
    const sentences = verdicts.map((verdict) => {
      const { title, notes } = describeVerdict(verdict, timeline, wording);
      return [`Cluster ${verdict.history.number}:`, title, ...notes].join(' ');
    });
    downloadFile(
      new Blob([reportHtml(drawn, sentences)], { type: 'text/html' }),
      'synod-report.html',
    );
    status = 'Saved. The file opens in any browser.';
  }

  let isBusy = $state(false);
  async function onclick() {
    isBusy = true;
    await save().catch(() => (status = 'The report could not be drawn.'));
    isBusy = false;
  }
</script>

<p>
  <Text
    value="One web page with the timeline, the chapters and the slowest operations. It needs no Synod."
  />
</p>
<label class="checkable">
  <input type="checkbox" bind:checked={hasNames} disabled={isBusy} />
  <Text value={includeNamesLabel} />
</label>
<p class="small soft">
  <Text
    value="Without them, people are called “Replica 1” and so on, and what they typed “word 1”."
  />
</p>
<button class="primary" type="button" disabled={isBusy} {onclick}>
  <Text value="Save as HTML" />
</button>
<p class="small" role="status"><Text value={status} /></p>
{#each drawing?.figures ?? [] as figure, i (figure)}
  <PicturePage
    bind:this={pages[i]}
    caption={figure.caption}
    width={figure.width}
    onChange={() => undefined}
  >
    <TimelineDrawing {figure} wording={drawing?.wording ?? shown} verdicts={view.verdicts} />
  </PicturePage>
{/each}
