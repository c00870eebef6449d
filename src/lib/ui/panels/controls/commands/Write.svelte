<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { ClientCommand, ReplicaControls } from '#runtime/controls/actions.ts';
  import { putLunch } from '#runtime/controls/sample-commands.ts';
  import type { PopoverFocus } from '#ui/base/kit/overlays/popover.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { getPeopleDirectory } from '#ui/cluster/model/people-context.ts';
  import { getRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import type { LostWritesFinder } from '#ui/cluster/protocols/protocol-ui.ts';
  import type { StagePicture } from '#ui/cluster/time/stage-history.ts';
  import { getTimeTravel } from '#ui/cluster/time/time-travel-context.ts';
  import type { ControlsView } from '../controls-view.ts';
  import DockCard from '../DockCard.svelte';
  import { closedLine, type DockLine } from '../dock-line.ts';
  import DockPopover from '../DockPopover.svelte';
  import CommandFields from './CommandFields.svelte';
  import {
    commandHelpFor,
    commandUsageOf,
    parseCommand,
    sampleCommandsFor,
  } from './parse-command.ts';
  import WordButtons from './WordButtons.svelte';
  import { ownLostWrites, presentLunchOf, writeLineOf } from './write-line.ts';

  /** The card *Write*: words to press, a field for a word or a command, and the status of the newest command. A popover has examples. */
  interface Props {
    readonly view: ControlsView;
    readonly controls: ReplicaControls;
    readonly past: StagePicture | null;
    readonly keepWriting: Snippet;
  }
  const { view, controls, past, keepWriting }: Props = $props();
  const room = getRoomProtocol();
  const timeTravel = getTimeTravel();
  const people = getPeopleDirectory();
  const { header } = $derived(view);
  const shown = $derived(past ?? view);
  const newest = $derived(view.commands.at(-1));
  const lunch = $derived(presentLunchOf(shown.seats));

  let field: HTMLElement;
  let sendButton: HTMLElement;
  let typed = $state('');
  let problem = $state('');
  /** The last pressed word, if the copies had it already. */
  let repeated = $state<string | null>(null);
  let isOpen = $state(false);
  let usesFields = $state(false);

  let loadedFinder = $state<LostWritesFinder | null>(null);
  const loadLosses = $derived(room.screen.losses);
  $effect(() => {
    // A failed load is ignored here: the answers are still shown, and the inspector reports the failure.
    loadLosses?.().then(
      ({ lostWrites }) => (loadedFinder = lostWrites),
      () => undefined,
    );
  });
  const findLostWrites = $derived(loadLosses && loadedFinder);
  const lostWrites = $derived(ownLostWrites(findLostWrites?.(shown.seats, people) ?? [], view));

  const hasFuture = $derived(timeTravel().position < (timeTravel().run.end ?? -Infinity));

  const line = $derived.by((): DockLine => {
    if (past) return closedLine;
    if (problem !== '') return { main: problem, tone: 'fail' };
    if (repeated !== null && repeated === lunch)
      return { main: 'The copies have this word already.', after: 'Press another.', tone: 'plain' };
    const help = commandHelpFor(typed);
    if (help) return { main: '', after: help, tone: 'plain' };
    return writeLineOf(view, { run: timeTravel().run, hasFuture, people, findLostWrites });
  });

  export function focus() {
    field.focus();
  }

  function close(focus: PopoverFocus) {
    // Focus the button, because the field would open a phone's keyboard. In a view of the past the button is disabled,
    // so focus the read-only field.
    if (focus === 'inside' && document.activeElement !== field) (past ? field : sendButton).focus();
    isOpen = false;
  }

  function fill(sample: string) {
    typed = sample;
    problem = '';
    sendButton.focus();
  }

  /** The popover closes, so that people see what their command does. */
  function send(command: ClientCommand) {
    repeated = null;
    controls.perform({ type: 'send', command });
    close('inside');
  }

  function pressWord(word: string) {
    problem = '';
    isOpen = false;
    repeated = word === lunch ? word : null;
    if (repeated === null) controls.perform({ type: 'send', command: putLunch(word) });
  }

  function onInput() {
    problem = '';
    repeated = null;
  }

  function onsubmit(event: SubmitEvent) {
    event.preventDefault();
    if (past) return;
    const parsed = parseCommand(typed, header.readModes, view.commandBytesMax);
    problem = parsed.ok ? '' : parsed.error;
    if (!parsed.ok) return void (isOpen = true);
    typed = '';
    send(parsed.command);
  }
</script>

<DockCard title="What is for lunch?" {line} isAnnounced>
  <div class={['words', { typing: typed !== '' }]}>
    <WordButtons present={lunch} disabled={past !== null} onPress={pressWord} />
  </div>
  <form {onsubmit} data-newest={newest ? `${newest.id} ${newest.state} ${newest.text}` : ''}>
    <input
      bind:this={field}
      bind:value={typed}
      class={{ mono: typed !== '' }}
      data-command
      translate="no"
      placeholder="a word"
      autocomplete="off"
      autocapitalize="none"
      spellcheck="false"
      enterkeyhint="send"
      readonly={past !== null}
      aria-label="Command, for example {commandUsageOf('put')}, or words for lunch"
      aria-keyshortcuts="c"
      aria-invalid={problem !== ''}
      onfocus={() => (isOpen = true)}
      onclick={() => (isOpen = true)}
      onkeydown={({ key }) => (isOpen ||= key === 'ArrowUp')}
      oninput={onInput}
    />
    <button bind:this={sendButton} class={{ primary: typed !== '' }} disabled={past !== null}>
      Send
    </button>
  </form>
  {@render keepWriting()}
</DockCard>
<DockPopover title="Commands" {isOpen} side="right" onClose={close}>
  <div role="status" aria-label="My lost writes">
    {#each lostWrites.slice(0, 2) as { id, text } (id)}
      <p class="small tone-fail"><Text value={text} /></p>
    {/each}
  </div>
  {#if usesFields}
    <CommandFields
      readModes={header.readModes}
      bytesMax={view.commandBytesMax}
      onSend={send}
      onProblem={(message) => (problem = message)}
      disabled={past !== null}
    />
  {/if}
  <fieldset class="samples wrap tight" disabled={past !== null} aria-label="Examples">
    {#each usesFields ? [] : sampleCommandsFor(header.readModes) as sample (sample)}
      <button type="button" class="mono" translate="no" onclick={() => fill(sample)}>
        {sample}
      </button>
    {/each}
    <button type="button" class="quiet way" onclick={() => (usesFields = !usesFields)}>
      <Text value={usesFields ? 'Show examples' : 'Use fields'} />
    </button>
  </fieldset>
</DockPopover>

<style>
  form {
    display: flex;
    flex: 1;
    gap: inherit;
    min-width: 0;
  }

  .words {
    display: flex;
    gap: inherit;
  }

  /* In a smaller window, the text that a person types needs the room of the words. */
  @media (max-width: 1299px) {
    .typing {
      display: none;
    }

    form > * {
      padding-inline: 6px;
    }
  }

  input {
    outline-offset: 0;
    text-overflow: ellipsis;
  }

  input[readonly] {
    background: none;
    border-style: dashed;
  }

  input[aria-invalid='true'] {
    border-color: var(--fail);
  }

  /* The popover grows upwards. The examples go at its bottom, so that a new answer does not move them. */
  .samples,
  [role='status'] ~ :global(form) {
    order: 1;
  }

  .samples .mono {
    padding-inline: var(--s2);
    font-size: var(--t-xs);
    font-weight: var(--regular);
    border-color: var(--line);
  }

  [role='status']:not(:has(p)) {
    position: absolute;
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
