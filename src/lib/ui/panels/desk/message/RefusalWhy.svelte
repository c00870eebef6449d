<!-- @component The “Why?” of a refusal: what its rule says, and what the rule is good for. -->
<script lang="ts">
  import WhyButton from '#ui/base/kit/glossary/WhyButton.svelte';
  import { loadRuleText } from '#ui/cluster/diagram/rule-text.ts';
  import type { Outcome } from './reactions.ts';

  const { outcome }: { readonly outcome: Outcome } = $props();
  const { rule, rationale, text: about } = $derived(outcome);

  let ruleText = $state('');
  $effect(() => {
    if (!rule) return;
    loadRuleText(rule).then(
      (loaded) => (ruleText = loaded && `Rule ${rule}: ${loaded}`),
      () => undefined,
    );
  });
  const text = $derived(`${rationale?.text ?? ''} ${ruleText}`.trim());
</script>

{#if text}<WhyButton {about} why={{ lesson: rationale?.lesson ?? '', text }} />{/if}
