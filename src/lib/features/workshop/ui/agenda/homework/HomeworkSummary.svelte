<script lang="ts">
  import { agendaLimits } from '#features/workshop/lessons/agenda/agenda.ts';
  import type { Homework } from './homework.svelte.ts';
  import HomeworkAnswers from './HomeworkAnswers.svelte';
  import { saveHomeworkSummary } from './save-summary.ts';
  import PrintLayout from '../PrintLayout.svelte';
  import TextField from '../TextField.svelte';

  /** The last page of homework, to print or to save. */
  const { homework }: { homework: Homework } = $props();
  const { agenda, progress } = $derived(homework);
</script>

<PrintLayout>
  {#snippet tools()}
    <button type="button" onclick={() => homework.change({ isOpen: false })}>Overview</button>
    <button type="button" onclick={() => saveHomeworkSummary(agenda, progress)}>Save</button>
  {/snippet}
  <div class="name">
    <TextField
      label="Your name, if you hand this in"
      value={progress.name}
      lengthMax={agendaLimits.titleMax}
      onChange={(typed) => homework.change({ name: typed })}
    />
  </div>
  <HomeworkAnswers {agenda} {progress} />
</PrintLayout>

<style>
  @media print {
    .name {
      display: none;
    }
  }
</style>
