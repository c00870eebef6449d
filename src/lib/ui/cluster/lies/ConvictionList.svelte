<script lang="ts">
  import { list } from '#protocols/shared/contract/words.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import type { SeatView } from '#ui/cluster/model/seat-view.ts';
  import type { ConvictionView } from '#ui/cluster/model/events/evidence-views.ts';
  import JumpToMomentLink from '#ui/cluster/time/JumpToMomentLink.svelte';
  import SignedValue from './SignedValue.svelte';

  /** The replicas that evidence convicts, with the statements that prove it. It grows with the font of its parent. */
  interface Props {
    readonly convictions: readonly ConvictionView[];
    readonly seats: readonly Pick<SeatView, 'id' | 'hasLostWrites'>[];
  }
  const { convictions, seats }: Props = $props();
</script>

<ul aria-label="Convictions">
  {#each convictions as { id, accused, name, mine, kind, title, story, claim, statements, publicKey } (id)}
    <li>
      <p class="title"><Text value="{name}{mine ? ' (you)' : ''} signed {title}" /></p>
      {#if story !== ''}<p><Text value={story} /></p>{/if}
      <div class="statements">
        {#each statements as statement, i (i)}
          {#if i > 0}<span class="differs" role="img" aria-label="contradicts">≠</span>{/if}
          <div class="card">
            <p class="to" class:second={i > 0}>
              {#if statement.to.length > 0}
                <Text value="to" /> <strong><Text value={list(statement.to)} /></strong>
              {:else if !statement.subject && statement.value !== null}
                <Text value={statement.kind} />
              {:else}
                <Text
                  value="a
                  {statement.subject?.act ?? statement.kind.toLowerCase().replace('-', ' ')}"
                />
              {/if}
            </p>
            <SignedValue {statement} />
            <p class="signed"><Text value="✓ signed by {name}" /></p>
          </div>
        {/each}
      </div>
      <p class="soft">
        <Text
          value={publicKey === ''
            ? 'These signatures are simulated.'
            : `Only ${name}’s device can make this signature.`}
        />
      </p>
      {#if seats.some((seat) => seat.id === accused && seat.hasLostWrites)}
        <p>
          <span translate="no">{name}</span>
          <Text
            value="says that its disk had lied, so it may have forgotten what it signed. Nobody
              can check that: a liar can say the same."
          />
        </p>
      {/if}
      <details>
        <summary>Digests and signatures</summary>
        <p><Text value="{kind}: {name} {claim}." /></p>
        {#each statements as statement, i (i)}
          <p class="mono">
            <Text value="{statement.kind}: {statement.text}" />
            <span class="soft" title={statement.signature}>
              <Text value="signed {statement.signature.replace(/^0{16,}/, '').slice(0, 16)}…" />
            </span>
          </p>
        {/each}
        {#if publicKey !== ''}
          <p class="soft mono" title={publicKey}><Text value="key {publicKey.slice(0, 16)}…" /></p>
        {/if}
        <p class="soft">
          The signatures prove the digests. Commands and receivers are shown as replicas reported
          them.
        </p>
      </details>
      <JumpToMomentLink has={(picture) => picture.convictions.some((one) => one.id === id)} />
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
    gap: 0.4em;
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

  @container (min-width: 26em) {
    .statements {
      flex-direction: row;
    }
  }

  .card {
    flex: 1;
    padding: 0.5em 0.8em;
    background: var(--raised);
    border: 1px solid var(--line-strong);
    border-radius: 0.4em;
  }

  .to {
    margin-bottom: 0.3em;
    padding-bottom: 0.2em;
    border-bottom: 0.18em solid;
  }

  .second {
    border-bottom-style: dotted;
  }

  .differs {
    align-self: center;
    color: var(--fail);
    font-size: 1.6em;
    font-weight: var(--bold);
    line-height: 1;
  }

  .signed {
    color: var(--ok);
    font-weight: var(--semibold);
  }

  details {
    font-size: 0.87em;
  }

  details p {
    margin-bottom: 0.4em;
  }
</style>
