<script lang="ts">
  import type { ServedReadMode } from '#protocols/shared/contract/service/client.ts';
  import {
    commandSpecOf,
    fieldsOf,
    storeOps,
  } from '#protocols/shared/contract/service/commands.ts';
  import type { ClientCommand } from '#runtime/controls/actions.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { validateCommand, commandFromFields } from './parse-command.ts';

  /** A form for entering a command as an operation and its fields. On a phone it is easier than the command line. */
  interface Props {
    /** The read modes that the room's protocol supports. */
    readonly readModes: readonly ServedReadMode[];
    /** The limit on a command; `undefined`: that of a room. */
    readonly bytesMax: number | undefined;
    readonly onSend: (command: ClientCommand) => void;
    readonly onProblem: (problem: string) => void;
    readonly disabled: boolean;
  }
  const { readModes, bytesMax, onSend, onProblem, disabled }: Props = $props();
  const id = $props.id();

  let op = $state<ClientCommand['op']>('put');
  /** The typed texts by field name, so that the key is kept when the operation changes. */
  const texts = $state<Record<string, string>>({});
  let read = $state<ServedReadMode>('log');
  const readModeLabels: Readonly<Record<ServedReadMode, string>> = {
    log: 'the log: a normal entry',
    index: 'a read index: a round of heartbeats',
    lease: "the leader's lease: relies on its clock",
    local: 'this replica alone: may be stale',
    quorum: 'equal answers from a quorum: uses no slot',
  };

  function submit(event: SubmitEvent) {
    event.preventDefault();
    // Fall back to a read through the log: a new epoch's protocol may not support the selected read mode.
    const result = validateCommand(
      commandFromFields(op, texts, readModes.includes(read) ? read : 'log'),
      bytesMax,
    );
    onProblem(result.ok ? '' : result.error);
    if (result.ok) onSend(result.command);
  }
</script>

<form onsubmit={submit}>
  <div>
    <label for="{id}-op">Operation</label>
    <select id="{id}-op" bind:value={op} {disabled}>
      {#each storeOps as name (name)}
        <option value={name} translate="no">{commandSpecOf(name).title ?? name}</option>
      {/each}
    </select>
  </div>
  {#each fieldsOf(op) as { name, label } (name)}
    <div>
      <label for="{id}-{name}"><Text value={label} /></label>
      <input
        id="{id}-{name}"
        bind:value={texts[name]}
        {disabled}
        autocapitalize="none"
        autocomplete="off"
      />
    </div>
  {/each}
  {#if op === 'get'}
    <div>
      <label for="{id}-read">Served by</label>
      <select id="{id}-read" bind:value={read} {disabled}>
        {#each readModes as mode (mode)}
          {#key readModeLabels[mode]}<option value={mode}>{readModeLabels[mode]}</option>{/key}
        {/each}
      </select>
    </div>
  {/if}
  <button class="primary" {disabled}><Text value="Send {op}" /></button>
</form>

<style>
  form {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(130px, 1fr));
    gap: var(--s2);
    align-items: end;
  }
</style>
