<script lang="ts">
  import type { LessonControls } from '#features/workshop/in-room/lesson-controls.svelte.ts';
  import type { WorkshopOptions } from '#features/workshop/lessons/runner/commands.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** One of the lecturer's options. A tick takes effect at once, in the tab that leads. */
  interface Props {
    readonly controls: LessonControls;
    readonly option: keyof WorkshopOptions;
    readonly label: string;
  }
  const { controls, option, label }: Props = $props();
  let isRefused = $state(false);

  async function set(box: HTMLInputElement) {
    isRefused = !(await controls.dispatch({ type: 'setOption', option, isOn: box.checked }));
    if (isRefused) box.checked = controls.options[option];
  }
</script>

<label class="checkable">
  <input
    type="checkbox"
    checked={controls.options[option]}
    onchange={({ currentTarget }) => set(currentTarget)}
  /><Text value={label} />
</label>
{#if isRefused}
  <p class="tone-fail" role="alert">The device that leads did not answer. Try again.</p>
{/if}

<style>
  input {
    flex: none;
  }
</style>
