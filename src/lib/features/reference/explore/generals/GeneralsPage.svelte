<script lang="ts">
  import { generalsCasesOf, type AttackOrRetreat, type GeneralsSetup } from './simulations.ts';
  import SegmentedControl from '#ui/base/kit/controls/SegmentedControl.svelte';
  import Page from '#ui/base/site/Page.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import MessageCosts from './MessageCosts.svelte';
  import LieutenantRules from './LieutenantRules.svelte';
  import IndistinguishableWorlds from './IndistinguishableWorlds.svelte';

  /**
   * Shows why three generals cannot tolerate a liar, and two solutions: a fourth general, or signatures. The visitor
   * chooses the setup and, with three generals, what to do.
   */
  const answers: readonly AttackOrRetreat[] = ['attack', 'retreat'];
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

  let answer = $state<AttackOrRetreat>('attack');
  let chosen = $state(0);
  const [setup = 'three', , moral] = $derived(setups[chosen] ?? []);
  const worlds = $derived(generalsCasesOf(setup, answer));
</script>

<Page
  title="Three generals"
  section="learn"
  lead="Ana gives the order, and you are Eva. One general may lie. The honest ones must all do the same, and if Ana is honest, they must obey her."
>
  <section aria-label="Two worlds">
    <div class="row wrap spread">
      <SegmentedControl
        label="The generals"
        options={setups.map(([, title]) => title)}
        {chosen}
        onChoose={(index) => (chosen = index)}
      />
      {#if setup === 'three'}
        <SegmentedControl
          label="What you do"
          options={answers.map((one) => `I ${one}`)}
          chosen={answers.indexOf(answer)}
          onChoose={(index) => (answer = answers[index] ?? answer)}
        />
      {/if}
    </div>
    <IndistinguishableWorlds {worlds} isSigned={setup === 'signed'} />
    <p class="moral" role="status"><Text value={moral} /></p>
  </section>
  <div class="more">
    <LieutenantRules />
    <MessageCosts />
  </div>
  <p class="small soft">
    The real protocol played all these worlds just now, after Lamport, Shostak and Pease (1982). It
    assumes that every honest message arrives within a known time.
  </p>
  <p class="links wrap">
    <a class="button" href="#/lessons/whom-do-you-believe">Take the lesson</a>
    <a class="button" href="#/alone/generals">Lie yourself, with all controls</a>
    <a class="button" href="#/scenarios/generals/slow-network">What if a message is late?</a>
  </p>
</Page>

<style>
  .more {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: var(--s4);
    align-items: start;
    margin: var(--s4) 0;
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

  .moral {
    font-size: var(--t-l);
    font-weight: var(--semibold);
    line-height: 1.3;
  }

  .links {
    margin-top: var(--s3);
  }

  @media (max-width: 900px) {
    .more {
      grid-template-columns: minmax(0, 1fr);
    }

    section {
      padding: var(--s2);
    }
  }
</style>
