<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import Icon from '../graphics/Icon.svelte';

  /** A text to copy. If the page may not use the clipboard (plain http), the text is selected instead. */
  interface Props {
    readonly text: string;
    readonly label: string;
  }
  const { text, label }: Props = $props();
  const id = $props.id();
  let field: HTMLInputElement;
  let status = $state('');

  async function copy() {
    try {
      await navigator.clipboard.writeText(text);
      status = 'Copied';
    } catch {
      field.focus();
      field.select();
      status = 'Selected: copy it with Ctrl C, or press and hold';
    }
  }
</script>

<div class="stack tight">
  <label for={id}><Text value={label} /></label>
  <div class="row">
    <input
      {id}
      class="mono"
      readonly
      value={text}
      bind:this={field}
      onfocus={() => field.select()}
    />
    <button type="button" onclick={copy}>
      <Icon name={status === 'Copied' ? 'check' : 'copy'} />
      <Text value={status === 'Copied' ? 'Copied' : 'Copy'} />
    </button>
  </div>
  <p class="small soft" role="status">
    {#if status !== '' && status !== 'Copied'}<Text value={status} />{/if}
  </p>
</div>

<style>
  p:empty {
    display: none;
  }
</style>
