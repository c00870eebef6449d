<script lang="ts">
  import { roomFamilies } from '#protocols/registry.ts';
  import Disclosure from '#ui/base/kit/layout/Disclosure.svelte';
  import RadioCards from '#ui/base/kit/controls/RadioCards.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import OptionsRow from '#ui/panels/epoch/OptionsRow.svelte';
  import ProtocolPicker from '#ui/panels/epoch/ProtocolPicker.svelte';
  import TimeoutsRow from '#ui/panels/epoch/TimeoutsRow.svelte';
  import {
    membersWithOwnDevice,
    pairLinkQualitiesOf,
    proposedTimingProfile,
  } from './link-quality.ts';
  import type { LobbyActions, LobbyView } from './lobby-view.ts';

  /** The lobby's settings. A guest can only choose whether this tab takes a seat; the other settings are read-only. */
  interface Props {
    readonly view: LobbyView;
    readonly actions: LobbyActions;
  }
  const { view, actions }: Props = $props();
  const { header, members } = $derived(view);
  const fixed = $derived(!header.facilitator);
  const wantsSeat = $derived(members.find(({ mine }) => mine)?.wantsSeat ?? true);

  const seatChoices = [
    {
      name: 'seat',
      title: 'Take a seat.',
      description: 'This tab is a replica: it keeps a copy of the data.',
    },
    {
      name: 'wall',
      title: 'Be a screen.',
      description: 'It shows the room in large type, for a projector.',
    },
  ] as const;
  const roomOptions = $derived([
    {
      title: 'Keep writing',
      description: 'The room writes by itself, slowly enough to follow.',
      isOn: header.writing !== 'off',
      set: actions.keepWriting,
    },
    {
      title: 'Record',
      description: 'The tabs keep what all replicas do, to play the run again later.',
      isOn: header.recorded,
      set: actions.record,
    },
  ]);
</script>

{#if !fixed}
  <ProtocolPicker
    families={roomFamilies}
    chosen={header.protocol}
    onChoose={actions.chooseProtocol}
  />
{/if}
<div>
  <Disclosure
    look="setting"
    title="Seat or screen"
    summary={wantsSeat ? 'I take a seat' : 'I am a screen'}
  >
    <RadioCards
      legend="This tab"
      choices={seatChoices}
      chosen={wantsSeat ? 'seat' : 'wall'}
      onChoose={(name) => actions.chooseSeat(name === 'seat')}
      fixed={false}
    />
  </Disclosure>
  <TimeoutsRow
    protocol={header.protocol}
    seats={view.seatPlan.size}
    switches={header.switches}
    isRoom
    chosen={header.chosenProfile}
    onChoose={actions.chooseProfile}
    measured={proposedTimingProfile(pairLinkQualitiesOf(membersWithOwnDevice(members)))}
    {fixed}
  />
  <OptionsRow
    families={roomFamilies}
    chosen={header.protocol}
    onChoose={actions.chooseProtocol}
    switches={header.switches}
    onToggle={actions.turnSwitch}
    alsoOn={roomOptions.filter(({ isOn }) => isOn).map(({ title }) => title)}
    {fixed}
  >
    <div class="cards">
      {#each
        roomOptions.filter(({ isOn }) => isOn || !fixed) as {
          title,
          description,
          isOn,
          set,
        } (title)
      }
        <label class={{ chosen: isOn }}>
          {#if !fixed}<input type="checkbox" checked={isOn} onchange={() => set(!isOn)} />{/if}
          <span>
            <strong><Text value="{title}." /></strong> <Text value={description} />
          </span>
        </label>
      {/each}
    </div>
  </OptionsRow>
</div>
