<script lang="ts">
  import { agendaLimits, type CustomQuestion } from '#features/workshop/lessons/agenda/agenda.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import TextField from '../TextField.svelte';

  /** A custom question with its answers. */
  const { item, onChange }: { item: CustomQuestion; onChange: (item: CustomQuestion) => void } =
    $props();
  const { textMax, answerMax, answersMin, answersMax } = agendaLimits;
  const name = $props.id();
  const { answers, right } = $derived(item);
  const change = (part: Partial<CustomQuestion>) => onChange({ ...item, ...part });

  function remove(index: number) {
    const moved = right !== null && right > index ? right - 1 : right;
    change({ answers: answers.toSpliced(index, 1), right: right === index ? null : moved });
  }
</script>

<TextField
  label="Question"
  value={item.text}
  lengthMax={textMax}
  rows={2}
  onChange={(text) => change({ text })}
/>
<div class="stack tight" role="radiogroup" aria-label="Answers">
  {#each answers as answer, i (i)}
    <div class="answer">
      <TextField
        label="Answer {i + 1}"
        value={answer}
        lengthMax={answerMax}
        onChange={(text) => change({ answers: answers.with(i, text) })}
      />
      <label class="checkable">
        <input
          type="radio"
          {name}
          aria-label="Right: number {i + 1}"
          checked={right === i}
          onchange={() => change({ right: i })}
        />
        Right
      </label>
      <button
        class="icon quiet"
        type="button"
        aria-label="Remove answer {i + 1}"
        disabled={answers.length <= answersMin}
        onclick={() => remove(i)}
      >
        <Icon name="close" size={16} />
      </button>
    </div>
  {/each}
  <div class="more row wrap spread">
    <button
      type="button"
      disabled={answers.length >= answersMax}
      onclick={() => change({ answers: [...answers, ''] })}
    >
      Add an answer
    </button>
    <label class="checkable">
      <input
        type="radio"
        {name}
        checked={right === null}
        onchange={() => change({ right: null })}
      />
      No answer is right: it is a poll
    </label>
  </div>
</div>
<TextField
  label="Why (optional, shown after the vote)"
  value={item.why}
  lengthMax={textMax}
  rows={2}
  onChange={(why) => change({ why })}
/>

<style>
  .answer {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto auto;
    gap: var(--s2);
    align-items: end;
  }

  .more {
    margin-top: var(--s1);
  }
</style>
