<script lang="ts">
  import type { MemberId } from '#protocols/shared/contract/ids.ts';
  import { hasLog } from '#protocols/shared/contract/protocol.ts';
  import { defaultSwitchChoice, protocolNamed, roomFamilies } from '#protocols/registry.ts';
  import type { EpochChoice } from './epoch-choice.ts';
  import Disclosure from '#ui/base/kit/layout/Disclosure.svelte';
  import type { RoomHeader } from '#ui/cluster/status/room-header.ts';
  import type { LobbyMember } from '#ui/cluster/model/members.ts';
  import type { SeatView } from '#runtime/cluster/seat-view.ts';
  import { defaultNonVoters } from '#ui/panels/bots/bot-seats.ts';
  import type { ClusterChange } from '#ui/panels/facilitator/cluster-starter.ts';
  import { startLabel } from './epoch-text.ts';
  import { planSeats } from './seat-plan.ts';
  import SeatStepper from './SeatStepper.svelte';
  import SizeWarning from './SizeWarning.svelte';
  import RulesPicker from './RulesPicker.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import RadioCards from '#ui/base/kit/controls/RadioCards.svelte';
  import { formatShortList } from '#ui/base/kit/text/names.ts';
  import { SheetDraft } from '#ui/base/kit/overlays/sheet-draft.svelte.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** *Change the cluster* plans the next epoch: its voters, protocol, timing profile and initial state. */
  interface Props {
    readonly header: RoomHeader;
    readonly members: readonly LobbyMember[];
    readonly seats: readonly SeatView[];
    readonly onPlan: (change: ClusterChange) => void;
    readonly onClose: () => void;
  }
  const { header, members, seats, onPlan, onClose }: Props = $props();

  const voting = (id: MemberId) => seats.some((seat) => seat.id === id);
  // The editable settings of the next epoch. They start from the room's settings.
  const first = (): Omit<EpochChoice, 'seats'> => ({
    protocol: header.protocol,
    profile: header.chosenProfile,
    state: 'carried',
    bug: null,
    switches: header.switches,
    autoSwitches: header.autoSwitches,
  });
  const draft = new SheetDraft(
    'epoch',
    () => ({
      plan: first(),
      /** The ticks that the facilitator has changed, so that a later newcomer gets the default. */
      isSeated: {} as Readonly<Record<MemberId, boolean>>,
      wanted: null as number | null,
    }),
    () => [header.code, header.epoch],
  );
  const { plan, isSeated, wanted } = $derived(draft.fields);
  const unseated = $derived.by(() => {
    const byDefault = defaultNonVoters(members, voting);
    return members.map(({ id }) => id).filter((id) => !(isSeated[id] ?? !byDefault.includes(id)));
  });

  const chosen = $derived(
    members.map((member) => member.id).filter((id) => !unseated.includes(id)),
  );
  const bots = $derived(members.filter(({ bot }) => bot !== ''));
  const isBot = (id: MemberId) => bots.some((bot) => bot.id === id);
  const seatPlan = $derived(
    planSeats({
      protocol: plan.protocol,
      switches: plan.switches,
      wanted,
      people: chosen.filter((id) => !isBot(id)),
      bots: chosen.filter(isBot),
      inHall: [],
    }),
  );
  const seated = $derived(
    chosen.filter((id) => seatPlan.people.includes(id) || seatPlan.bots.includes(id)),
  );
  const seatNames = $derived([
    ...members.filter(({ id }) => seated.includes(id)).map(({ name }) => name),
    ...Array.from({ length: seatPlan.missingBots }, () => 'a new bot'),
  ]);
  const next = $derived(protocolNamed(plan.protocol));
  const running = $derived(protocolNamed(header.protocol));
  const isCarried = $derived(plan.state === 'carried' && !running.isUnordered);
  const stuck = $derived(hasLog(running) && header.alive + header.unheard < header.quorum);

  function toggle(id: MemberId) {
    draft.change({ isSeated: { ...isSeated, [id]: unseated.includes(id) } });
  }

  function remarkOn({ id, bot, wantsSeat }: LobbyMember): string {
    if (!wantsSeat) return 'wants no seat';
    return bot || (voting(id) ? 'has a seat' : 'newcomer');
  }
</script>

<Sheet title="Change the cluster" {onClose}>
  <p class="soft small">
    <Text
      value="{hasLog(running)
        ? 'This cluster first commits its own end.'
        : 'This cluster stops at once.'}
      Nobody has to join again."
    />
  </p>

  <RulesPicker
    isRoom
    bind:rules={() => plan, (rules) => draft.change({ plan: { ...plan, ...rules } })}
    families={roomFamilies}
    seats={seatPlan.size}
    defaultSwitches={defaultSwitchChoice}
  >
    <SizeWarning protocol={plan.protocol} size={seatPlan.size} />
    <Disclosure look="setting" title="Seats" summary={formatShortList(seatNames)}>
      <fieldset>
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
                <span class="soft small"><Text value={remarkOn(member)} /></span>
              </label>
            </li>
          {/each}
        </ul>
      </fieldset>
      <div class="row wrap spread">
        <SeatStepper
          plan={{ ...seatPlan, sizeMin: Math.max(seatPlan.sizeMin, seated.length) }}
          onChoose={(size) => draft.change({ wanted: size })}
        />
        <p class="small soft">New bots take the free seats.</p>
      </div>
    </Disclosure>
    <Disclosure
      look="setting"
      title="Keys and values"
      summary={isCarried ? 'carried over' : 'started empty'}
    >
      {#if running.isUnordered}
        <p class="small">The copies may differ, so the next cluster starts empty.</p>
      {:else}
        <RadioCards
          legend="What the next cluster begins with"
          choices={[
            {
              name: 'carried',
              title: 'Carried over',
              description: next.instances
                ? 'All keys and values wait for a later cluster that uses them.'
                : 'It begins with every key and value.',
            },
            {
              name: 'empty',
              title: 'Started empty',
              description: 'It needs nothing from this cluster.',
            },
          ]}
          chosen={plan.state}
          onChoose={(state) => draft.change({ plan: { ...plan, state } })}
          fixed={false}
        />
      {/if}
    </Disclosure>
  </RulesPicker>

  {#if seated.length < chosen.length}
    <p class="warning" role="status">
      <Text
        value="{next.title} has at most {next.votersMax} replicas. The first {seated.length} get a
        seat."
      />
    </p>
  {/if}
  {#if stuck && isCarried}
    <p class="warning">
      <Text
        value="Only {header.alive} of {header.voters} replicas are reachable and {header.quorum} are
        needed, so the running cluster cannot commit its end now. The next one will wait until it
        can, unless it starts empty."
      />
    </p>
  {/if}
  <button
    class="primary"
    type="button"
    onclick={() => onPlan({ ...plan, seats: seated, size: seatPlan.size })}
  >
    <Icon name="play" /><Text value={startLabel(plan.protocol, seatPlan.missingBots)} />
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

  .warning {
    padding: var(--s2) var(--s3);
    font-size: var(--t-s);
    background: var(--unknown-wash);
    border: 1px solid var(--unknown);
    border-radius: var(--radius);
  }

  .primary {
    position: sticky;
    bottom: 0;
    min-height: 52px;
  }
</style>
