<script lang="ts">
  import type { MemberId } from '#protocols/shared/contract/ids.ts';
  import { hasLog } from '#protocols/shared/contract/protocol.ts';
  import { votersMinOf } from '#protocols/shared/contract/switches.ts';
  import { protocolNamed, roomFamilies } from '#protocols/registry.ts';
  import type { EpochChoice } from './epoch-choice.ts';
  import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
  import type { LobbyMember } from '#ui/cluster/model/members.ts';
  import type { SeatView } from '#ui/cluster/model/seat-view.ts';
  import { seatOrder, defaultNonVoters } from '#ui/panels/bots/bot-seats.ts';
  import RulesPicker from './RulesPicker.svelte';
  import Sheet from '#ui/base/kit/Sheet.svelte';
  import { pluralize } from '#ui/base/kit/text/amounts.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** Plans the next epoch: its voters, protocol, timing profile and initial state. */
  interface Props {
    readonly header: RoomHeader;
    readonly members: readonly LobbyMember[];
    readonly seats: readonly SeatView[];
    readonly onPlan: (plan: EpochChoice) => void;
    readonly onClose: () => void;
  }
  const { header, members, seats, onPlan, onClose }: Props = $props();

  const voting = (id: MemberId) => seats.some((seat) => seat.id === id);
  // The sheet starts from the room as it was when it opened.
  type Draft = { -readonly [Key in Exclude<keyof EpochChoice, 'seats'>]: EpochChoice[Key] };
  const first = (): Draft => ({
    protocol: header.protocol,
    profile: header.profile,
    state: 'carried',
    bug: null,
    switches: header.switches,
  });
  let plan = $state(first());
  const initiallyUnseated = () => defaultNonVoters(members, voting);
  let unseated = $state(initiallyUnseated());

  const chosen = $derived(
    members.map((member) => member.id).filter((id) => !unseated.includes(id)),
  );
  const bots = $derived(members.filter(({ bot }) => bot !== ''));
  const next = $derived(protocolNamed(plan.protocol));
  const { title } = $derived(next);
  const votersMin = $derived(votersMinOf(next, plan.switches));
  const running = $derived(protocolNamed(header.protocol));
  const stuck = $derived(hasLog(running) && header.alive + header.unheard < header.quorum);

  function toggle(id: MemberId) {
    unseated = unseated.includes(id) ? unseated.filter((other) => other !== id) : [...unseated, id];
  }
</script>

<Sheet title="Epoch {header.epoch + 1}" {onClose}>
  <p class="soft small">
    <Text
      value="{hasLog(running)
        ? 'The running cluster first commits its own end. Then the next one begins.'
        : 'The running cluster stops at once, and the next one begins.'}
      Nobody has to join again."
    />
  </p>

  <fieldset class="stack tight">
    <legend>Who gets a seat</legend>
    <ul>
      {#each members as member (member.id)}
        <li>
          <label class="row loose">
            <input
              type="checkbox"
              checked={!unseated.includes(member.id)}
              onchange={() => toggle(member.id)}
            />
            <span><Text value="{member.name}{member.mine ? ' (you)' : ''}" /></span>
            <span class="soft small">
              <Text value={member.bot || (voting(member.id) ? 'has a seat' : 'newcomer')} />
            </span>
          </label>
        </li>
      {/each}
    </ul>
    <p class="number small" role="status">
      <Text
        value={chosen.length < votersMin
          ? `Choose at least ${votersMin} seats for ${title}.`
          : `${pluralize(chosen.length, 'seat')}.`}
      />
    </p>
  </fieldset>

  <RulesPicker bind:rules={plan} families={roomFamilies} seats={chosen.length} />

  {#if running.isUnordered}
    <p class="small">The copies may differ, so the next epoch starts empty.</p>
  {:else}<fieldset class="stack tight">
      <legend>State</legend>
      <label class="row loose">
        <input
          type="radio"
          name="state"
          checked={plan.state === 'carried'}
          onchange={() => (plan.state = 'carried')}
        />
        <span>
          <Text
            value="Carried over:
            {next.instances
              ? 'all keys and values wait for a later epoch that uses them'
              : 'the new cluster begins with every key and value'}"
          />
        </span>
      </label>
      <label class="row loose">
        <input
          type="radio"
          name="state"
          checked={plan.state === 'empty'}
          onchange={() => (plan.state = 'empty')}
        />
        <span>Started empty</span>
      </label>
    </fieldset>{/if}

  {#if stuck && plan.state === 'carried'}
    <p class="force stuck">
      <Text
        value="Only {header.alive} of {header.voters} are heard and {header.quorum} are needed, so
        the running cluster cannot commit its end now. The next epoch will wait until it can,
        unless it starts empty."
      />
    </p>
  {/if}
  <button
    class="primary"
    type="button"
    disabled={chosen.length < votersMin}
    onclick={() => onPlan({ ...plan, seats: seatOrder(plan.protocol, chosen, bots) })}
  >
    <Text value="Start epoch {header.epoch + 1}" />
  </button>
</Sheet>

<style>
  legend {
    margin-bottom: var(--s2);
  }

  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(210px, 1fr));
    gap: 0 var(--s3);
    max-height: 240px;
    overflow: auto;
  }

  label {
    min-height: var(--touch);
    font-size: var(--t-m);
    color: var(--ink);
  }

  li .small {
    margin-left: auto;
  }

  .force {
    padding: var(--s2) var(--s3);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    font-size: var(--t-s);
  }

  .stuck {
    background: var(--unknown-wash);
    border-color: var(--unknown);
  }

  .primary {
    min-height: 52px;
  }
</style>
