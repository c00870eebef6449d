<script lang="ts">
  import { joinNames } from '#protocols/shared/contract/display/words.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { oralMessagesCostOf, generalNames } from './simulations.ts';
  import RelayPaths from '#ui/cluster/protocols/generals/RelayPaths.svelte';

  /** Shows how many oral messages are needed for one, two and three liars, and all that the visitor receives. */
  const costs = [1, 2, 3].map(oralMessagesCostOf);
  const rounds = ['From Ana', 'Reports', 'Reports of reports', 'And reports of those'];
  let chosen = $state.raw(costs[0]);
</script>

<section aria-label="The cost">
  <h2>What do more liars cost?</h2>
  <p>
    Without signatures, each further liar takes three more generals and one more round of reports.
    That is why no real system works this way.
  </p>
  <div class="costs">
    {#each costs as cost (cost.n)}
      <button
        type="button"
        class={{ primary: cost === chosen }}
        aria-pressed={cost === chosen}
        onclick={() => (chosen = cost)}
      >
        <span class="small">
          <Text
            value="{cost.liars.length} {cost.liars.length > 1 ? 'liars' : 'liar'} of {cost.n}"
          />
        </span>
        <strong class="number"><Text value={cost.messages.toLocaleString('en')} /></strong>
        <span class="small">messages</span>
      </button>
    {/each}
  </div>
  {#if chosen}
    {const { heard, liars, decision } = $derived(chosen)}
    <p role="status">
      <Text
        value="Ana orders the attack, and {joinNames(liars)} always {liars.length > 1
          ? 'say'
          : 'says'}
        retreat. You get {heard.length} of the messages, take majorities of majorities, and"
      />
      <b><Text value={decision} /></b>.
    </p>
    <dl>
      {#each rounds.slice(0, liars.length + 1) as title, i (title)}
        <dt class="small soft"><Text value={title} /></dt>
        <dd>
          <RelayPaths
            heard={heard.filter(({ path }) => path.length === i + 1)}
            names={generalNames}
          />
        </dd>
      {/each}
    </dl>
    <p class="small soft">
      <Text value="A square for each message to you. Filled: attack. Hollow: retreat." />
    </p>
  {/if}
</section>

<style>
  .costs {
    display: grid;
    grid-template-columns: repeat(3, minmax(0, 1fr));
    gap: var(--s2);
  }

  button {
    flex-direction: column;
    gap: 0;
    padding: var(--s1);
  }

  strong {
    font-size: var(--t-xl);
    line-height: 1.1;
  }

  dd {
    margin-bottom: var(--s2);
  }
</style>
