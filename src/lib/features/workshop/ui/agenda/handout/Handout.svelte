<script lang="ts">
  import type { Agenda } from '#features/workshop/lessons/agenda/agenda.ts';
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
  import {
    agendaTitle,
    lessonOfItem,
    itemMinutesOf,
    itemTitleOf,
    agendaMinutes,
  } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
  import DocumentTitle from '#ui/base/site/DocumentTitle.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { answerLetterAt } from '#features/workshop/lessons/votes/answer-letters.ts';
  import LetteredAnswer from '#features/workshop/ui/lessons/slide/LetteredAnswer.svelte';
  import ItemDetails from '../ItemDetails.svelte';
  import { agendaItemInfo, agendaItemTypeLabels } from '../item-info.ts';
  import { handoutQuestions, withRoleLetters } from './handout.ts';
  import PrintLayout from '../PrintLayout.svelte';

  /** An agenda on paper: for students without answers, or for the lecturer with answers and notes. */
  interface Props {
    readonly agenda: Agenda;
    /** Whether only the students' handout is offered. */
    readonly isForStudents?: boolean;
    readonly onClose: () => void;
  }
  const { agenda, isForStudents = false, onClose }: Props = $props();
  let hasAnswers = $state(false);
  const startOf = (index: number) =>
    agendaMinutes({ ...agenda, items: agenda.items.slice(0, index) });
</script>

<DocumentTitle title="Handout" />

<PrintLayout>
  {#snippet tools()}
    <button type="button" onclick={onClose}>Back</button>
    {#if !isForStudents}
      <SegmentedControl
        label="Handout"
        options={['For students', 'For the lecturer']}
        chosen={Number(hasAnswers)}
        onChoose={(index) => (hasAnswers = index === 1)}
      />
    {/if}
  {/snippet}
  <h1 dir="auto"><Text value={agendaTitle(agenda)} /></h1>
  <p class="soft">
    <Text
      value="{pluralize(agenda.items.length, 'item')}, {pluralize(agendaMinutes(agenda), 'minute')}.
      {hasAnswers
        ? 'For the lecturer: with answers and private notes.'
        : 'Guess first, and mark your answer.'}
      {agenda.items.some(lessonOfItem)
        ? 'In a lesson, L, A, B and so on are replicas. L leads at first. A letter in a box names an answer.'
        : ''}"
    />
  </p>
  {#each agenda.items as item, index (index)}
    {const info = $derived(agendaItemInfo(item))}
    {const lesson = $derived(lessonOfItem(item))}
    <section>
      <p class="small soft">
        <Text
          value={`${index + 1}. ${agendaItemTypeLabels[item.type]} · ${itemMinutesOf(item)} min${hasAnswers ? `, from minute ${startOf(index)}` : ''}`}
        />
      </p>
      <h2 dir="auto"><Text value={itemTitleOf(item)} /></h2>
      {#if info}<ItemDetails {info} />{/if}
      {#if item.type === 'groups' && item.instruction !== ''}
        <p class="question" dir="auto"><Text value={item.instruction} /></p>
      {/if}
      {#each handoutQuestions(item, hasAnswers) as { text, answers, right, why }, i (i)}
        {#if item.type !== 'question'}
          <p class="question"><Text value={text} /></p>
        {/if}
        <ul>
          {#each answers as answer, place (place)}
            <li class={{ right: place === right }}>
              <LetteredAnswer letter={answerLetterAt(place)} text={answer}>
                {#if place === right}<span>(right)</span>{/if}
              </LetteredAnswer>
            </li>
          {/each}
        </ul>
        {#if why !== ''}
          <p dir="auto"><Text value={why} /></p>
        {/if}
      {/each}
      {#if hasAnswers && lesson}
        {#if lesson.notes.caveat}
          <p><strong>Good to know:</strong> <Text value={lesson.notes.caveat} /></p>
        {/if}
        <p><strong>Many people believe:</strong> <Text value={lesson.notes.belief} /></p>
        <p><strong>The lesson shows:</strong> <Text value={withRoleLetters(lesson.verdict)} /></p>
        {#if lesson.realCase}
          <p><strong>The real case:</strong> <Text value={lesson.realCase.text} /></p>
          {#each lesson.realCase.systems as { product, version, setting }, i (i)}
            <p><strong translate="no">{product} ({version}):</strong> <Text value={setting} /></p>
          {/each}
          <p><strong>Where our model differs:</strong> <Text value={lesson.realCase.model} /></p>
          {#each lesson.realCase.sources as { title, href } (href)}
            <p class="source small">
              <Text value="{title}:" /> <a {href} translate="no">{href}</a>
            </p>
          {/each}
        {/if}
        <p><strong>Ask afterwards:</strong> <Text value={lesson.notes.talk} /></p>
      {:else if info && !hasAnswers}
        <p class="lines small soft">What happened?</p>
      {/if}
      {#if hasAnswers && item.note}
        <p>
          <strong>Your note:</strong>
          <bdi class="private" dir="auto"><Text value={item.note} /></bdi>
        </p>
      {/if}
    </section>
  {/each}
</PrintLayout>

<style>
  .question {
    margin-top: var(--s2);
    font-weight: var(--semibold);
  }

  li {
    padding-block: 2px;
  }

  .right {
    font-weight: var(--bold);
  }

  .private {
    white-space: pre-line;
  }

  .source {
    overflow-wrap: anywhere;
  }

  .lines {
    height: 4em;
    margin-top: var(--s2);
  }
</style>
