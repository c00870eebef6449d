<script lang="ts">
  import { flushSync } from 'svelte';
  import type { Served } from '#protocols/shared/contract/client.ts';
  import type { ClientCommand } from '#runtime/controls/actions.ts';
  import CommandFields from './CommandFields.svelte';
  import {
    commandHelpFor,
    parseCommand,
    sampleCommandsFor,
    commandUsageOf,
  } from './parse-command.ts';
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** The client of this tab: sends commands, typed as a line or in fields. */
  interface Props {
    /** The read modes that the room's protocol supports. */
    readonly ways: readonly Served[];
    readonly onSend: (command: ClientCommand) => void;
    /** Why nothing can be sent; `null` when it can. */
    readonly disabledBecause?: string | null;
    /** Sample commands, which fill the line. */
    readonly samples?: readonly string[];
  }
  const {
    ways,
    onSend,
    disabledBecause = null,
    samples = sampleCommandsFor(ways),
  }: Props = $props();
  const id = $props.id();

  let inputMode = $state<'line' | 'fields'>('line');
  let line = $state('');
  let problem = $state('');
  const help = $derived(commandHelpFor(line));
  let send: HTMLElement | undefined = $state();

  function fill(text: string) {
    flushSync(() => {
      inputMode = 'line';
      line = text;
      problem = '';
    });
    // Not the line itself: the keyboard of a phone would cover the result.
    send?.focus();
    send?.scrollIntoView({ block: 'nearest' });
  }

  function submit(text: string): boolean {
    const parsed = parseCommand(text, ways);
    problem = parsed.ok ? '' : parsed.error;
    if (parsed.ok) onSend(parsed.command);
    return parsed.ok;
  }
</script>

<div class="stack">
  {#if inputMode === 'line'}
    <form
      onsubmit={(event) => {
        event.preventDefault();
        if (submit(line)) line = '';
      }}
    >
      <label class="unseen" for="{id}-line">
        <Text value="Command, for example {commandUsageOf('put')}" />
      </label>
      <input
        id="{id}-line"
        class="mono"
        data-command
        translate="no"
        bind:value={line}
        placeholder={commandUsageOf('put')}
        autocomplete="off"
        autocapitalize="none"
        spellcheck="false"
        aria-keyshortcuts="c"
        aria-invalid={problem !== ''}
        aria-describedby="{id}-problem"
        disabled={disabledBecause !== null}
      />
      <button bind:this={send} class="primary" disabled={disabledBecause !== null}>Send</button>
    </form>
    {#if help}
      <p class="small soft">
        <Explained text={help} />
      </p>
    {/if}
  {:else}
    <CommandFields
      {ways}
      {onSend}
      onProblem={(message) => (problem = message)}
      disabled={disabledBecause !== null}
    />
  {/if}
  <p id="{id}-problem" class="small problem" role="status">
    {#if disabledBecause ?? problem}<Text value={disabledBecause ?? problem} />{/if}
  </p>
  <div class="quick wrap tight">
    {#each samples as text (text)}
      <button
        type="button"
        class="mono"
        disabled={disabledBecause !== null}
        translate="no"
        onclick={() => fill(text)}
      >
        {text}
      </button>
    {/each}
    <button
      type="button"
      class="quiet way"
      onclick={() => {
        inputMode = inputMode === 'line' ? 'fields' : 'line';
        problem = '';
      }}
    >
      <Text value={inputMode === 'line' ? 'Use fields' : 'Type a line'} />
    </button>
  </div>
</div>

<style>
  form {
    display: flex;
    gap: var(--s2);
  }

  .primary {
    scroll-margin-bottom: var(--covered);
  }

  .problem {
    color: var(--fail);
  }

  .problem:empty {
    display: none;
  }

  .quick .mono {
    padding-inline: var(--s2);
    font-size: var(--t-xs);
    font-weight: var(--regular);
    border-color: var(--line);
  }

  .way {
    margin-left: auto;
    padding-inline: var(--s2);
    font-size: var(--t-s);
    text-decoration: underline;
    text-decoration-color: var(--line-strong);
    text-underline-offset: 0.2em;
  }
</style>
