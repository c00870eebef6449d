<script lang="ts">
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { AllowedMarkupState } from './allowed-markup-state.ts';

  /** Each kind of markup that the rules allow. */
  const { shown }: { readonly shown: { readonly current: AllowedMarkupState } } = $props();
  const { name, seconds, words, isOn, kind } = $derived(shown.current);
  const role = $derived(isOn ? 'leader' : 'follower');
</script>

{#snippet phrase(text: string)}<Text value="then {text} follows" />{/snippet}

<p><Text value="In {seconds} s, {name} does it." /></p>
<p>
  The term <b><Text value={kind} /></b> ends, <i>and</i> <Text value={name} /> stays.
</p>
<p>
  <Text value="Only" /> <span translate="no">{name}</span>, <i><Text value={words[0]} /></i>.
</p>
<p>
  {#if isOn}<span>It runs</span>{:else if kind === 'slow'}<Text value="It is {kind}" />{/if}
  <Text value="today." />
</p>
<p>
  {#each words as word (word)}
    <em><Text value={word} /></em>,
  {:else}
    <Text value="Nothing" />
  {/each}
</p>
{#key kind}
  <p>All is {kind}, <em>very {kind}</em>.</p>
{/key}
<p>{@render phrase(words.join(' '))}.</p>
<p>Now <Explained text="{name} is the {role} of {words.join(', ')} for {seconds} s." /></p>
<div>
  {#each words as word (word)}
    <p><Text value="{word} waits" /></p>
    <Text value="for {name}" />
  {/each}
  <button type="button"><Text value={isOn ? 'Crash' : 'Restart'} /></button>
  <button type="button"><Icon name={isOn ? 'check' : 'copy'} /> Copy</button>
</div>
<select>
  {#each words as word (word)}
    {#key kind}<option value={word}>It is {kind}</option>{/key}
  {/each}
</select>
