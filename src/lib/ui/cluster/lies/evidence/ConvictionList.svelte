<script lang="ts">
  import type { Snippet } from 'svelte';
  import Disclosure from '#ui/base/kit/layout/Disclosure.svelte';
  import { formatShortList } from '#ui/base/kit/text/names.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import type { ConvictionView } from '#ui/cluster/model/events/evidence-views.ts';
  import LieValue from '../told/LieValue.svelte';
  import SeeMoment from './SeeMoment.svelte';
  import { momentOfProof } from './proof-moment.ts';

  /** Lists the convicted replicas, each with the signed statements that prove its lie. It scales with the parent's font. */
  interface Props {
    readonly convictions: readonly ConvictionView[];
    readonly seats: readonly Pick<SeatView, 'id' | 'name' | 'hasLostWrites'>[];
    /** Renders the lie's effect on the cluster. If it is absent, a sentence describes the lie instead. */
    readonly effect?: Snippet<[ConvictionView]>;
  }
  const { convictions, seats, effect }: Props = $props();

  const namesMax = 4;
  const namesOf = (ids: readonly string[]): string =>
    formatShortList(
      seats.flatMap(({ id, name }) => (ids.includes(id) ? name : [])),
      namesMax,
    );

  /** An anonymous run has zeros in the place of keys and signatures. */
  const isLeftOut = (publicKey: string): boolean => /^0+$/.test(publicKey);

  function describeSignatures({ name, publicKey }: ConvictionView): string {
    if (publicKey === '') return 'These signatures are simulated.';
    return isLeftOut(publicKey)
      ? 'The signatures were left out of this file, so nobody can check them here.'
      : `Only ${name}’s key can make this signature.`;
  }
</script>

<ul aria-label="Convictions">
  {#each convictions as conviction (conviction.id)}
    {const { accused, name, mine, kind, title, story, claim, statements, publicKey } =
      $derived(conviction)}
    <li>
      <p class="title"><Text value="{name}{mine ? ' (you)' : ''} signed {title}" /></p>
      {#if !effect && story !== ''}
        <p><Text value={story} /></p>
      {/if}
      <div class="statements">
        {#each conviction.versions as version, i (i)}
          {const subject = $derived(statements[i]?.subject)}
          {#if i > 0}<span class="differs" role="img" aria-label="contradicts">≠</span>{/if}
          <div class="card">
            {#if version.to.length > 0}
              <p>
                <Text value="to" /> <strong><Text value={namesOf(version.to)} /></strong>
              </p>
            {/if}
            <p class="soft">
              <Text
                value={subject ? `A ${subject.act} for ${subject.place}:` : statements[i]?.kind}
              />
            </p>
            <p><LieValue {version} /></p>
            <p><Text value="signed by {name}" /></p>
          </div>
        {/each}
      </div>
      <p class="soft">
        <Text value="An honest replica never signs {title}." />
        <Text value={describeSignatures(conviction)} />
      </p>
      {#if conviction.hasHelped}
        <p>
          This lie helps its own conviction: the liar shows its victims what the others got. A
          careful liar could often avoid a proof.
        </p>
      {/if}
      {#if seats.some((seat) => seat.id === accused && seat.hasLostWrites)}
        <p>
          <span translate="no">{name}</span>
          <Text
            value="says that its disk had lied, so it may have forgotten what it signed. Nobody
              can check that: a liar can say the same."
          />
        </p>
      {/if}
      <SeeMoment momentIn={(run) => momentOfProof(run, conviction)} />
      {@render effect?.(conviction)}
      <Disclosure title="Digests and signatures">
        <div class="stack tight">
          <p><Text value="{kind}: {name} {claim}." /></p>
          {#each statements as statement, i (i)}
            <p class="mono">
              <Text value="{statement.kind}: {statement.text}" />
              {#if !isLeftOut(publicKey)}
                <span class="soft" title={statement.signature}>
                  <Text value="signed {statement.signature.replace(/^0{16,}/, '').slice(0, 16)}…" />
                </span>
              {/if}
            </p>
          {/each}
          {#if publicKey !== '' && !isLeftOut(publicKey)}
            <p class="soft mono" title={publicKey}>
              <Text value="key {publicKey.slice(0, 16)}…" />
            </p>
          {/if}
          <p class="soft">
            The signatures prove the digests. Commands and receivers are shown as replicas reported
            them.
          </p>
        </div>
      </Disclosure>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    gap: 1em;
    width: 100%;
    container-type: inline-size;
  }

  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.5em;
    overflow-wrap: anywhere;
  }

  .title {
    color: var(--fail);
    font-size: 1.2em;
    font-weight: var(--bold);
    line-height: 1.2;
  }

  .statements {
    display: flex;
    flex-direction: column;
    gap: 0 0.3em;
  }

  @container (min-width: 22em) {
    .statements {
      flex-direction: row;
    }
  }

  .card {
    display: grid;
    flex: 1;
    gap: 0.3em;
    align-content: start;
    min-width: 0;
    padding: 0.6em 0.8em;
    background: var(--raised);
    border: 1px solid var(--line-strong);
    border-radius: 0.4em;
  }

  .differs {
    align-self: center;
    color: var(--fail);
    font-size: 1.6em;
    font-weight: var(--bold);
    line-height: 1;
  }
</style>
