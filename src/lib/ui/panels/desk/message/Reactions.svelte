<!-- @component What each receiver did with a message that the person has sent. -->
<script lang="ts">
  import type { ReplicaId } from '#protocols/shared/contract/ids.ts';
  import WhyButton from '#ui/base/kit/glossary/WhyButton.svelte';
  import { formatShortList } from '#ui/base/kit/text/names.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import LieValue from '#ui/cluster/lies/told/LieValue.svelte';
  import type { ConvictionView } from '#ui/cluster/model/events/evidence-views.ts';
  import RefusalWhy from './RefusalWhy.svelte';
  import type { Reaction } from './reactions.ts';

  interface Props {
    readonly reactions: readonly Reaction[];
    /** The sender's conviction for this message. */
    readonly conviction: ConvictionView | undefined;
    readonly nameOf: (id: ReplicaId) => string;
  }
  const { reactions, conviction, nameOf }: Props = $props();

  const verdicts = {
    accepted: { label: 'Accepted', tone: 'tone-ok' },
    refused: { label: 'Refused', tone: 'tone-fail' },
    unchanged: { label: 'Nothing changed by', tone: '' },
    unknown: { label: 'No answer to', tone: 'tone-unknown' },
  } as const;
</script>

<section class="stack tight small" aria-label="What they did with it" aria-live="polite">
  {#if reactions.length > 0}
    <p>
      <strong>What they did with it</strong>
      <span class="soft">(each receiver’s own claim)</span>
    </p>
    <ul class="stack tight">
      {#each
        reactions as reaction ([
          reaction.version.text,
          reaction.verdict,
          reaction.text,
          ...reaction.to,
        ].join())
      }
        {const { label, tone } = $derived(verdicts[reaction.verdict])}
        <li>
          <strong translate="no">{reaction.to.map(nameOf).join(', ')}:</strong>
          <strong class={tone}><Text value={label} /></strong>
          <LieValue version={reaction.version} /><Text value=". {reaction.text}" />
          {#if reaction.rule}
            <span class="soft"><Text value="Rule {reaction.rule}." /></span>
          {/if}
          <RefusalWhy outcome={reaction} />
        </li>
      {/each}
    </ul>
    {#if conviction}
      {const { holders, title, name, claim } = $derived(conviction)}
      {const seen = $derived(
        holders.length > 0 ? `${formatShortList(holders.map(nameOf))} saw both, and ` : '',
      )}
      <p>
        <strong class="tone-fail"><Text value="Then {seen}you were convicted." /></strong>
        <WhyButton
          about="{name} {claim}"
          why={{
            lesson: 'find-the-liar',
            text: `An honest replica never signs ${title}. Only your key can make these signatures, so they prove the lie to anybody.`,
          }}
        />
      </p>
    {/if}
  {/if}
</section>
