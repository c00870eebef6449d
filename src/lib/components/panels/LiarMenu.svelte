<script lang="ts">
  import type { Behaviour } from '#protocols/checking/behaviour.ts';
  import type { ProtocolName } from '#protocols/registry.ts';
  import type { BudgetView, LiarView } from '../../view/forensics-types.ts';
  import { lieChoices } from '../../view/controls/lab.ts';
  import LiesTold from './LiesTold.svelte';
  import { list } from '../words.ts';

  /** Makes this tab's replica lie. Forecasts the effect of each lie, and lists the lies told beside the truth. */
  interface Props {
    readonly protocol: ProtocolName;
    readonly budget: BudgetView;
    /** `null` for an observer, who has no replica. */
    readonly liar: LiarView | null;
    readonly onBehave: (behaviours: readonly Behaviour[]) => void;
  }
  const { protocol, budget, liar, onBehave }: Props = $props();
  const id = $props.id();

  let choicesIn = $state.raw<Awaited<ReturnType<typeof lieChoices>> | null>(null);
  let problem = $state('');
  let what = $state('');
  /** Places of the seats to lie to. If empty, the lie itself chooses. */
  let to = $state.raw<readonly number[]>([]);
  let along = $state.raw<readonly number[]>([]);

  const choices = $derived(
    choicesIn && liar ? choicesIn({ n: liar.n, f: liar.f, liars: liar.otherLiars + 1 }) : [],
  );
  const chosen = $derived(choices.find((choice) => choice.id === what) ?? choices[0]);
  const titleOf = (kind: string) => choices.find((choice) => choice.id === kind)?.title ?? kind;

  async function open() {
    try {
      choicesIn = await lieChoices(protocol);
    } catch {
      problem = 'The menu of lies could not be loaded. Is the server running?';
    }
  }

  function start() {
    if (!chosen || !liar) return;
    const behaviour = {
      what: chosen.id,
      to: to.length > 0 ? [...to] : null,
      with: [...along],
      when: null,
    };
    onBehave([...liar.lying.filter((other) => other.what !== chosen.id), behaviour]);
  }
</script>

<p class="small warning" role="status">{budget.warning}</p>
{#if budget.declared.length > 0}
  <ul class="small">
    {#each budget.declared as seat (seat.id)}
      <li><strong>{seat.name}</strong> {seat.what}</li>
    {/each}
  </ul>
{/if}

{#if liar}
  {#if liar.lying.length > 0}
    <section class="lying" aria-label="Your lies">
      <p><strong>Your replica lies.</strong> Everybody is told that it lies, but not to whom.</p>
      <ul class="small">
        {#each liar.lying as lie (lie.what)}<li>{lie.what}: {titleOf(lie.what)}</li>{/each}
      </ul>
      <button class="primary" type="button" onclick={() => onBehave([])}>Stop lying</button>
    </section>
  {/if}

  {#if choicesIn === null}
    <button type="button" disabled={liar.disabledBecause !== null} onclick={open}>
      Make my replica lie…
    </button>
    <p class="small soft">
      {liar.disabledBecause ??
        'It keeps working, but sends false messages to some of the others, signed with your key.'}
    </p>
    {#if problem}<p class="small" role="status">{problem}</p>{/if}
  {:else}
    <label class="small" for="{id}-what">The lie</label>
    <select id="{id}-what" value={chosen?.id} onchange={(e) => (what = e.currentTarget.value)}>
      {#each choices as choice (choice.id)}
        <option value={choice.id}>{choice.id}: {choice.title}</option>
      {/each}
    </select>
    {#if chosen}
      <p class="small" role="status">
        {chosen.forecast}
        <span class="soft">
          {chosen.convictedBy.length > 0
            ? `May be convicted by ${list(chosen.convictedBy, 9)}.`
            : 'Nobody can prove it.'}
        </span>
      </p>
    {/if}
    {#each [{ legend: 'Lie to (mark nobody to let the lie choose)', picked: to, pick: (places: number[]) => (to = places) }, { legend: 'Lie together with', picked: along, pick: (places: number[]) => (along = places) }] as group (group.legend)}
      <fieldset>
        <legend class="small">{group.legend}</legend>
        {#each liar.others as other (other.place)}
          <label>
            <input
              type="checkbox"
              checked={group.picked.includes(other.place)}
              onchange={({ currentTarget }) => {
                const without = group.picked.filter((place) => place !== other.place);
                group.pick(currentTarget.checked ? [...without, other.place] : without);
              }}
            />
            {other.name}{other.lies ? ', who lies too' : ''}
          </label>
        {/each}
      </fieldset>
    {/each}
    <button type="button" disabled={liar.disabledBecause !== null} onclick={start}>
      Start lying
    </button>
    {#if liar.disabledBecause}<p class="small soft">{liar.disabledBecause}</p>{/if}
  {/if}

  <LiesTold lies={liar.lies} />
{/if}

<style>
  .warning {
    color: var(--fail);
  }

  .warning:empty {
    display: none;
  }

  .lying {
    display: grid;
    gap: var(--s2);
    padding: var(--s3);
    background: var(--fail-wash);
    border-radius: var(--radius);
  }

  select {
    width: 100%;
  }

  fieldset {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--s3);
  }

  fieldset label {
    display: flex;
    gap: var(--s2);
    align-items: center;
    min-height: var(--touch);
    color: var(--ink);
  }
</style>
