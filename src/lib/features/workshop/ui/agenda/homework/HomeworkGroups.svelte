<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { GroupsItem } from '#features/workshop/lessons/agenda/agenda.ts';
  import { itemTitleOf } from '#features/workshop/ui/lessons/agendas/agenda-items.ts';
  import type { Homework } from './homework.svelte.ts';
  import HomeworkSlide from './HomeworkSlide.svelte';

  /**
   * Shows an agenda's group exercise as homework. The student has no group, and does it on the page *Try alone*. Free
   * play has no goal to check, so it is done once that page is opened.
   */
  const { homework, item, next }: { homework: Homework; item: GroupsItem; next: string } = $props();
</script>

<HomeworkSlide
  {homework}
  title={itemTitleOf(item)}
  remark="written by the author of this link"
  next={homework.isItemDone ? next : 'Skip'}
  onBack={() => homework.go(-1)}
  onNext={() => homework.go(1)}
>
  <div class="stack">
    <h2 dir="auto"><Text value={item.instruction.trim() || 'Now try it yourself'} /></h2>
    <p>
      <a
        class="button"
        href="#/alone/{item.protocol}"
        target="_blank"
        onclick={() => homework.finishItem()}
        onauxclick={({ button }) => button === 1 && homework.finishItem()}
      >
        Try alone, in a new tab
      </a>
    </p>
  </div>
  {#snippet caption()}
    <p>
      In a room, each person runs one replica. Alone, you control all replicas of a simulated
      cluster.
    </p>
  {/snippet}
</HomeworkSlide>

<style>
  div {
    width: min(100%, 46rem);
    margin: auto;
    padding: var(--s4);
    overflow-wrap: anywhere;
  }

  h2 {
    font-size: 1.4em;
  }
</style>
