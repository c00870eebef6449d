<script lang="ts">
  import {
    generalNames,
    generalsCasesOf,
    type AttackOrRetreat,
    type GeneralsSetup,
  } from './simulations.ts';
  import ReceivedOrders from '#ui/cluster/protocols/generals/ReceivedOrders.svelte';
  import SegmentedControl from '#ui/base/kit/SegmentedControl.svelte';
  import Page from '#ui/base/site/Page.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import MessageCosts from './MessageCosts.svelte';
  import LieutenantRules from './LieutenantRules.svelte';
  import IndistinguishableWorlds from './IndistinguishableWorlds.svelte';

  /** Why three generals fail, and the two ways out. The visitor answers before anything is shown. */
  const answers: readonly (readonly [AttackOrRetreat, string, string])[] = [
    ['attack', 'I attack', 'Ana gives the orders.'],
    ['retreat', 'I retreat', 'One of them lies.'],
  ];
  const setups: readonly (readonly [GeneralsSetup, string, string])[] = [
    [
      'three',
      'Three',
      'You hear the same in both worlds, so you must do the same in both. In one of them, that is wrong.',
    ],
    [
      'four',
      'Four',
      'Everybody follows the majority of three voices. You still cannot tell who lies, but you no longer need to.',
    ],
    [
      'signed',
      'Three, signed',
      'Now the two worlds look different. Everybody obeys a single signed order, and retreats if there are two.',
    ],
  ];

  let answer = $state<AttackOrRetreat | null>(null);
  let chosen = $state(0);
  const [setup = 'three', , moral] = $derived(setups[chosen] ?? []);
  const worlds = $derived(generalsCasesOf(setup, answer ?? 'attack'));
  const heard = generalsCasesOf('three', 'attack')[0]?.seen ?? [];
</script>

<Page
  title="Three generals"
  section="learn"
  lead="Ana gives the order. One of the three may lie. The honest ones must all do the same, and if Ana is honest, they must obey her."
>
  <div class="stage">
    <section class="question" aria-label="Your answer">
      <p>You are <strong><Text value="Eva" /></strong>. You hear:</p>
      <ReceivedOrders {heard} names={generalNames} isSigned={false} />
      <h2>What do you do?</h2>
      {#each answers as [value, title, why] (value)}
        <button
          type="button"
          class:primary={answer === value}
          aria-pressed={answer === value}
          onclick={() => ([answer, chosen] = [value, 0])}
        >
          <strong><Text value="{title}." /></strong>
          <Text value={why} />
        </button>
      {/each}
    </section>
    {#if answer === null}
      <p class="covered soft">Answer first. Then you will see what really happened.</p>
    {:else}
      <section class="worlds" aria-label="Two worlds">
        <SegmentedControl
          label="The generals"
          options={setups.map(([, title]) => title)}
          {chosen}
          onChoose={(index) => (chosen = index)}
        />
        <IndistinguishableWorlds {worlds} isSigned={setup === 'signed'} />
        <p class="moral" role="status"><Text value={moral} /></p>
        {#if chosen < setups.length - 1}
          <p>
            <button type="button" onclick={() => chosen++}>
              <Text
                value={chosen === 0
                  ? 'A way out: a fourth general'
                  : 'Another way out: a signature'}
              />
            </button>
          </p>
        {/if}
      </section>
    {/if}
  </div>
  {#if answer !== null}
    <div class="more">
      <LieutenantRules />
      <MessageCosts />
    </div>
    <p class="small soft">
      The real protocol played all these worlds just now, after Lamport, Shostak and Pease (1982).
      It assumes that every honest message arrives within a known time.
    </p>
    <p class="links wrap">
      <a class="button" href="#/lessons/whom-do-you-believe">Play it as a lesson</a>
      <a class="button" href="#/alone/generals">Lie yourself, with all controls</a>
      <a class="button" href="#/scenarios/generals/slow-network">What if a message is late?</a>
    </p>
  {/if}
</Page>

<style>
  .stage,
  .more {
    display: grid;
    grid-template-columns: 20rem minmax(0, 1fr);
    gap: var(--s4);
    margin: var(--s4) 0;
  }

  .more {
    grid-template-columns: repeat(2, minmax(0, 1fr));
    align-items: start;
  }

  section,
  .more > :global(section) {
    display: grid;
    gap: var(--s3);
    align-content: start;
    padding: var(--s4);
    background: var(--surface);
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
  }

  .question h2 {
    font-size: var(--t-xl);
  }

  .question button {
    flex-direction: column;
    gap: 0;
    align-items: start;
    padding-block: var(--s2);
    font-weight: var(--regular);
  }

  .question button strong {
    font-size: var(--t-l);
  }

  .covered {
    display: grid;
    place-items: center;
    padding: var(--s5);
    border: 1.5px dashed var(--line-strong);
    border-radius: var(--radius-l);
  }

  .moral {
    font-size: var(--t-l);
    font-weight: var(--semibold);
    line-height: 1.3;
  }

  .links {
    margin-top: var(--s3);
  }

  @media (max-width: 900px) {
    .stage,
    .more {
      grid-template-columns: minmax(0, 1fr);
    }

    .worlds {
      padding: var(--s2);
    }
  }
</style>
