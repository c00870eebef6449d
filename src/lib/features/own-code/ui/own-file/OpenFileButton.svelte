<script lang="ts">
  import { sourceCharactersMax } from '#protocols/shared/contract/sandbox.ts';
  import { formatThousands } from '#runtime/budget/limits.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { readSourceFile } from '#features/own-code/ui/editor/file-io.ts';

  /** Reads a file of the person's device, or says why it cannot. */
  interface Props {
    readonly label: string;
    readonly onOpen: (source: string) => void;
  }
  const { label, onOpen }: Props = $props();

  let field: HTMLInputElement;
  let problem = $state('');

  async function open() {
    const file = field.files?.[0];
    field.value = '';
    if (!file) return;
    try {
      const source = await readSourceFile(file);
      const isLong = source.length > sourceCharactersMax;
      problem = isLong ? `A file may have ${formatThousands(sourceCharactersMax)} characters.` : '';
      if (!isLong) onOpen(source);
    } catch (error) {
      problem = (error as Error).message;
    }
  }
</script>

<button class="compact" type="button" onclick={() => field.click()}><Text value={label} /></button>
<input bind:this={field} type="file" accept=".ts,.js,.txt" hidden onchange={open} />
{#if problem !== ''}
  <p class="small tone-fail" role="alert"><Text value={problem} /></p>
{/if}

<style>
  p {
    order: 1;
    flex-basis: 100%;
  }
</style>
