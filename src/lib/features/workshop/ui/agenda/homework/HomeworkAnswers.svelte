<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { Agenda } from '#features/workshop/lessons/agenda/agenda.ts';
  import { agendaTitle, itemTitleOf } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
  import { agendaItemTypeLabels } from '../item-info.ts';
  import type { HomeworkProgress } from './homework-progress.ts';

  /** What one person has played and answered. */
  const { agenda, progress }: { agenda: Agenda; progress: HomeworkProgress } = $props();
  const { answers, done, name, restarts } = $derived(progress);
  const judged = $derived(answers.filter(({ outcome, isLate }) => outcome?.right && !isLate));
  const right = $derived(judged.filter(({ outcome }) => outcome?.isRight));
</script>

<div class="stack loose">
  <h1>
    Summary: <bdi><Text value={agendaTitle(agenda)} /></bdi>
  </h1>
  {#if name !== ''}<p dir="auto" translate="no">{name}</p>{/if}
  <p>
    <strong>
      <Text
        value="{done.length} of {agenda.items
          .length} items done. {right.length} of {judged.length} answers right."
      />
    </strong>
    {#if restarts > 0}<Text value="This is attempt {restarts + 1}." />{/if}
    <Text
      value="Wrong guesses are normal. This browser made the summary, and nobody has checked it."
    />
  </p>
  {#each agenda.items as item, index (index)}
    <section>
      <p class="small soft">
        <Text
          value="{index + 1}. {agendaItemTypeLabels[item.type]} · {done.includes(index)
            ? 'done'
            : 'not done'}"
        />
      </p>
      <h2 dir="auto"><Text value={itemTitleOf(item)} /></h2>
      {#each
        answers.filter((one) => one.index === index).toSorted((a, b) => a.step - b.step) as {
          step,
          question,
          chosen,
          outcome,
          isLate,
        } (step)
      }
        {#if item.type === 'lesson'}
          <p><Text value={question} /></p>
        {/if}
        <p>
          <strong>Your answer:</strong> <bdi><Text value={chosen} /></bdi>
          {#if outcome?.isRight}<span class="tone-ok">✓ right</span>{/if}
          {#if isLate}<span class="soft">(given after Skip, so it does not count)</span>{/if}
        </p>
        {#if outcome?.right && !outcome.isRight}
          <p>
            <strong>The right answer:</strong> <bdi><Text value={outcome.right} /></bdi>
          </p>
        {/if}
        {#if outcome?.why}
          <p class="soft" dir="auto"><Text value={outcome.why} /></p>
        {/if}
      {/each}
    </section>
  {/each}
</div>
