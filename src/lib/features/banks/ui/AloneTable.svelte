<script lang="ts">
  import { sceneIn } from '#features/banks/device/game.ts';
  import Choice from '#ui/base/kit/Choice.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import type { BanksAlone } from './alone.svelte.ts';
  import BankInside from './BankInside.svelte';
  import BanksPicture from './BanksPicture.svelte';
  import LeadButtons from './LeadButtons.svelte';
  import PhonePanel from './PhonePanel.svelte';
  import { sceneWords } from './rounds.ts';
  import SceneCaption from './SceneCaption.svelte';

  interface Props {
    readonly table: BanksAlone;
  }
  const { table }: Props = $props();

  const stepMs = 100;
  $effect(() => {
    const timer = setInterval(() => document.hidden || table.pass(stepMs), stepMs);
    return () => clearInterval(timer);
  });

  const { view } = $derived(table);
  const { kind, round } = $derived(sceneIn(view.game));
</script>

<section class="stack" aria-label="Now">
  <h2><Text value={sceneWords(view).title} /></h2>
  <SceneCaption {table} />
</section>
<div class="table" class:plays={kind === 'play'}>
  {#if view.phone && kind === 'play'}
    <div class="phone surface stack">
      {#if round === null}
        <div translate="no">
          <Choice
            label="Whose phone"
            options={view.names}
            chosen={view.phone.self}
            onChoose={(person) => table.show(person)}
          />
        </div>
      {/if}
      <PhonePanel {table} phone={view.phone} />
    </div>
  {/if}
  <BanksPicture {view} />
</div>
<div class="lead wrap tight" class:stays={kind !== 'play'}><LeadButtons {table} /></div>
<BankInside {table} />

<style>
  .table {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s4);
    align-items: start;
  }

  .lead {
    justify-content: end;
    padding-block: var(--s2);
  }

  /* In a step with a phone, it would cover that phone's buttons. */
  .stays {
    position: sticky;
    bottom: 0;
    background: var(--paper);
  }

  .phone {
    padding: var(--s4);
  }

  @media (min-width: 60rem) {
    .plays {
      grid-template-columns: 20rem minmax(0, 1fr);
    }
  }
</style>
