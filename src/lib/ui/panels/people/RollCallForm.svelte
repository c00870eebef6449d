<script lang="ts">
  import { parseRollCallCode, type RollCallStep } from '#runtime/hall/roll-call.ts';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import RollCallReminder from './RollCallReminder.svelte';

  /** The sheet that asks for a roll call's code. If it is closed without an answer, a button lets the user reopen it. */
  interface Props {
    readonly step: RollCallStep;
    readonly onCode: (code: string) => void;
  }
  const { step, onCode }: Props = $props();
  const id = $props.id();
  let isOpen = $state(true);
  let typed = $state('');
  let isMalformed = $state(false);

  const sentences: Readonly<Record<RollCallStep, string>> = {
    asked: '',
    sending: 'Sending the code…',
    right: 'The code is right. You stay in the room.',
    wrong: 'This is not the code on the wall. Try again.',
    'no tries left':
      'You have no tries left. After the roll call, ask the facilitator to let you back in.',
    'too late':
      'The code has expired. After the roll call, ask the facilitator to let you back in.',
  };
  const mayAnswer = $derived(['asked', 'sending', 'wrong'].includes(step));

  function send(event: SubmitEvent) {
    event.preventDefault();
    const code = parseRollCallCode(typed);
    isMalformed = code === null;
    if (code !== null) onCode(code);
  }
</script>

{#if isOpen}
  <Sheet title="Roll call" onClose={() => (isOpen = false)}>
    {#if mayAnswer}
      <form class="with-button" onsubmit={send}>
        <label for={id}>To stay in the room, type the eight digits from the wall.</label>
        <input {id} class="mono" inputmode="numeric" autocomplete="off" bind:value={typed} />
        <button class="primary" type="submit">Send</button>
      </form>
    {/if}
    <p
      class={{ 'tone-ok': step === 'right', 'tone-fail': isMalformed || step === 'wrong' }}
      role="status"
    >
      <Text value={isMalformed ? 'The code has eight digits.' : sentences[step]} />
    </p>
  </Sheet>
{:else if mayAnswer}
  <RollCallReminder label="Answer the roll call" onOpen={() => (isOpen = true)} />
{/if}

<style>
  label {
    color: inherit;
    font-size: inherit;
  }

  input {
    font-size: var(--t-l);
  }
</style>
