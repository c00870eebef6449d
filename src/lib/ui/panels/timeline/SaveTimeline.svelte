<script lang="ts">
  import { jepsenLinesOf } from '#runtime/cluster/judged-history.ts';
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
  import { downloadFile } from '#ui/base/kit/download.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Menu from '#ui/base/kit/overlays/Menu.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import { historiesOf } from '#ui/cluster/timeline/timeline-check.ts';
  import type { Wording } from '#ui/cluster/timeline/wording.ts';
  import SavePictureButton from '#ui/panels/picture/SavePictureButton.svelte';
  import SaveReport from './SaveReport.svelte';
  import type { TimelineState } from './timeline-state.svelte.ts';
  import TimelinePicture from './TimelinePicture.svelte';

  /** The menu *Save* of the timeline, and its sheets. */
  const { view, wording }: { view: TimelineState; wording: Wording } = $props();
  const hasOperations = $derived(
    view.timeline.epochs.some(({ operations }) => operations.length > 0),
  );

  let sheet = $state<'timeline' | 'operation' | 'report' | null>(null);
  const onClose = () => (sheet = null);

  /** The file has what the verdicts on the screen are about, so it is checked first. */
  async function saveHistory() {
    await view.check();
    const { timeline, judgesLocalReads } = view;
    const lines = jepsenLinesOf(historiesOf(timeline, wording, { judgesLocalReads }));
    downloadFile(new Blob([...lines], { type: 'application/edn' }), 'synod-history.edn');
  }
</script>

<Menu label="Save" icon="disk">
  <SavePictureButton onclick={() => (sheet = view.chosen ? 'operation' : 'timeline')} />
  <button type="button" aria-haspopup="dialog" onclick={() => (sheet = 'report')}>
    <Icon name="book" />Save the report
  </button>
  {#if hasOperations}
    <button type="button" onclick={saveHistory}>
      <Icon name="record" />Save the history for Jepsen
    </button>
  {/if}
</Menu>
{#if sheet === 'report'}
  <Sheet title="Save the report" {onClose}><SaveReport {view} {wording} /></Sheet>
{:else if sheet}
  <Sheet title="Save the picture" {onClose} wide>
    {#if hasOperations}
      <SegmentedControl
        label="Picture"
        options={['Timeline', 'Operation']}
        chosen={sheet === 'timeline' ? 0 : 1}
        onChoose={(index) => (sheet = index === 0 ? 'timeline' : 'operation')}
      />
    {/if}
    <TimelinePicture kind={sheet} recorder={view.timeline.recorder} {view} />
  </Sheet>
{/if}
