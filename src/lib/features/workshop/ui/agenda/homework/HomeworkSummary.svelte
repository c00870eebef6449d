<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { agendaLimits } from '#features/workshop/lessons/agenda/agenda.ts';
  import { agendaTitle, itemTitleOf } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
  import { downloadWithTitle } from '../actions.ts';
  import { agendaItemTypeLabels } from '../item-info.ts';
  import type { Homework } from './homework.svelte.ts';
  import PrintLayout from '../PrintLayout.svelte';
  import TextField from '../TextField.svelte';

  /** What one person has played and answered, to print or to save. */
  const { homework }: { homework: Homework } = $props();
  const { agenda, progress } = $derived(homework);
  const { answers, done, name } = $derived(progress);
  const judged = $derived(answers.filter(({ outcome }) => outcome?.right));
  const right = $derived(judged.filter(({ outcome }) => outcome?.isRight));
  let summary: HTMLElement;

  /** Downloads the summary as HTML. It copies the rendered page, so all untrusted text is already escaped. */
  function save() {
    const head = `<!doctype html><html lang="en"><meta charset="utf-8"><title>Homework</title>
<meta name="viewport" content="width=device-width">
<body style="font:1rem/1.5 system-ui;max-width:46rem;margin:auto;padding:1rem;overflow-wrap:anywhere">`;
    downloadWithTitle(
      new Blob([head, summary.innerHTML], { type: 'text/html' }),
      `${agenda.title} ${name}`,
      'homework.html',
    );
  }
</script>

<PrintLayout>
  {#snippet tools()}
    <button type="button" onclick={() => homework.change({ isOpen: false })}>Overview</button>
    <button type="button" onclick={save}>Save</button>
  {/snippet}
  <div class="name">
    <TextField
      label="Your name, if you hand this in"
      value={name}
      lengthMax={agendaLimits.titleMax}
      onChange={(typed) => homework.change({ name: typed })}
    />
  </div>
  <div class="stack loose" bind:this={summary}>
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
      Wrong guesses are normal. This browser made the summary, and nobody has checked it.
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
          } (step)
        }
          {#if item.type === 'lesson'}
            <p><Text value={question} /></p>
          {/if}
          <p>
            <strong>Your answer:</strong> <bdi><Text value={chosen} /></bdi>
            {#if outcome?.isRight}<span class="tone-ok">✓ right</span>{/if}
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
</PrintLayout>

<style>
  @media print {
    .name {
      display: none;
    }
  }
</style>
