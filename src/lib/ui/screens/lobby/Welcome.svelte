<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** All that a guest sees before the start, in the lobby or in the hall. */
  interface Props {
    readonly name: string;
    /** A sentence that says who is here; empty if this tab does not know. */
    readonly attendance: string;
    /** Whether a facilitator is here who can start. */
    readonly startsSoon: boolean;
  }
  const { name, attendance, startsSoon }: Props = $props();
</script>

<div>
  <span class="row tone-ok"><Icon name="check" size={56} /></span>
  <h1><bdi translate="no">{name}</bdi><Text value=", you are in." /></h1>
  <p class="number"><Text value={attendance} /></p>
  <p class="soft">
    <Text value="{startsSoon ? 'We start soon. ' : ''}Keep this page open, and your screen on." />
  </p>
</div>

<style>
  div {
    display: grid;
    gap: var(--s3);
    justify-items: center;
    max-width: 28rem;
    margin: auto;
    padding: var(--s4) var(--s5);
    font-size: var(--t-l);
    text-align: center;
    overflow-wrap: anywhere;
  }

  h1 {
    font-size: 1.65em;
  }
</style>
