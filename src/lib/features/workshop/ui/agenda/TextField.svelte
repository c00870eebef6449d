<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';

  /** A field for text in any language. It shows a warning when the text reaches its length limit. */
  interface Props {
    readonly label: string;
    readonly value: string;
    /** The maximum length of the text, in UTF-16 code units. */
    readonly lengthMax: number;
    /** The height of a text area, in lines. Without it, the field is a single-line input. */
    readonly rows?: number;
    readonly onChange: (value: string) => void;
  }
  const { label, value, lengthMax, rows, onChange }: Props = $props();
  const id = $props.id();
  const field = $derived({
    id,
    value,
    dir: 'auto',
    maxlength: lengthMax,
    oninput: ({ currentTarget }: { currentTarget: { value: string } }) =>
      onChange(currentTarget.value.slice(0, lengthMax)),
  } as const);
</script>

<div class="stack tight">
  <label for={id}><Text value={label} /></label>
  {#if rows}
    <textarea {...field} {rows}></textarea>
  {:else}
    <input {...field} autocomplete="off" />
  {/if}
  {#if value.length >= lengthMax}
    <p class="small tone-unknown" role="alert">
      <Text value="This field is full: it takes {lengthMax} characters." />
    </p>
  {/if}
</div>

<style>
  textarea {
    width: 100%;
    padding: var(--s2) var(--s3);
    color: inherit;
    font: inherit;
    /* With a smaller font, an iPhone zooms in when the field gets the focus. */
    font-size: 16px;
    background: var(--raised);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius);
    resize: vertical;
  }
</style>
