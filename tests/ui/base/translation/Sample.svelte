<script lang="ts">
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import type { SampleState } from './sample.ts';

  /** Each way in which Svelte holds on to a text node, inside a sentence. */
  const { shown }: { readonly shown: { readonly current: SampleState } } = $props();
  const { name, seconds, words, isOn, kind } = $derived(shown.current);
</script>

{#snippet phrase(text: string)}then {text} follows{/snippet}

<p>In {seconds} s, {name} does it.</p>
<p>The term <b>{kind}</b> ends, <i>{words[0]}</i> and <span translate="no">{name}</span> stay.</p>
<p>
  {#if isOn}It runs{:else if kind === 'slow'}It is {kind}{/if}{#if !isOn}, alas{/if} today.
</p>
<p>
  {#each words as word (word)}{word},
  {:else}Nothing{/each}
</p>
<p>
  They are {#each words as word (word)}<em>{word}</em> or
  {/each} none.
</p>
<p>
  {#key kind}All is {kind}{/key}; {@render phrase(words.join(' '))}.
</p>
<p>
  {isOn ? '' : 'Off: '}<span>
    now <strong>{seconds}</strong>
    {#if isOn}left{/if}
  </span>
</p>
<p><Explained text="{name} is the {isOn ? 'leader' : 'follower'} of {words.join(', ')}." /></p>
<div>
  Loose text
  {#each words as word (word)}<p>{word} waits</p>
    for {name}{/each}
  <button type="button">{isOn ? 'Crash' : 'Restart'}</button>
</div>
<select>
  {#each words as word (word)}<option value={word}>{word} is {kind}</option>{/each}
</select>
