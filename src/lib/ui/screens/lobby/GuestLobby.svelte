<script lang="ts">
  import type { Snippet } from 'svelte';
  import { membersWithOwnDevice, pairLinkQualitiesOf, linkVerdictOf } from './link-quality.ts';
  import { roomDisplayName } from '#ui/base/addresses/invitation-params.ts';
  import type { LobbyActions, LobbyView } from './lobby-view.ts';
  import PairingCodeForm from '#ui/panels/people/PairingCodeForm.svelte';
  import Disclosure from '#ui/base/kit/Disclosure.svelte';
  import { protocolNamed } from '#protocols/registry.ts';
  import Icon from '#ui/base/kit/Icon.svelte';
  import ThemeToggle from '#ui/base/kit/ThemeToggle.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import RoomNotes from '#ui/cluster/status/RoomNotes.svelte';
  import SignalingNote from '#ui/cluster/status/SignalingNote.svelte';
  import Invite from './Invite.svelte';
  import { describeOwnGroup, describeAttendance, seatedMembersOf } from './lobby-text.ts';
  import LobbyLinkQuality from './LobbyLinkQuality.svelte';
  import LobbyLinks from './LobbyLinks.svelte';
  import LobbyMembers from './LobbyMembers.svelte';
  import LobbyStart from './LobbyStart.svelte';

  /** Where a guest waits for the start. One sentence says what this device will be; all details are folded. */
  interface Props {
    readonly view: LobbyView;
    readonly actions: LobbyActions;
    /** The panels for students' files. */
    readonly files: Snippet;
  }
  const { view, actions, files }: Props = $props();
  const { header, members, split, bots, hall } = $derived(view);

  const name = $derived(members.find(({ mine }) => mine)?.name);
  const seated = $derived(seatedMembersOf(members));
  const isSeated = $derived(seated.some(({ mine }) => mine));
  const task = $derived(
    protocolNamed(header.protocol).isUnordered ? 'each keep a copy' : 'must agree',
  );
  const numbers = 'the the two three four five six seven eight nine ten'.split(' ');

  const devices = $derived(membersWithOwnDevice(members));
  const connection = $derived.by(() => {
    const own = pairLinkQualitiesOf(devices).filter(
      ({ a, b, linked }) => (a.mine || b.mine) && (linked || !header.relayed),
    );
    if (own.length === 0 || own.some(({ linked }) => !linked)) return 'not complete yet';
    return linkVerdictOf(own).tone === 'ok' ? 'good' : 'slow or indirect';
  });
</script>

<main>
  <header>
    <p class="soft"><Text value={roomDisplayName(header.code, header.facilitatorName)} /></p>
    <button class="quiet" type="button" onclick={actions.leave}>Leave</button>
    <ThemeToggle />
  </header>
  <h1>
    <Text
      value="{name ? `${name}, your` : 'Your'} device will {isSeated ? 'be one of' : 'watch'}"
    />
    <strong>
      <Text value="{numbers[seated.length] ?? seated.length} computers that {task}" />
    </strong>.
  </h1>
  {#if header.signaling.text !== ''}<SignalingNote signaling={header.signaling} />{/if}
  <RoomNotes {header} {actions} />
  <LobbyLinks {members} relayed={header.relayed} />
  <div class="waiting" role="status">
    <Icon name="clock" />
    <div>
      <h2><Text value={describeAttendance(members, hall)} /></h2>
      {#if header.facilitation.absences.length === 0}
        <p>
          <Text value="{header.facilitatorName || 'The facilitator'} starts when all are ready." />
        </p>
      {/if}
      {#if header.group}<p><Text value={describeOwnGroup(header)} /></p>{/if}
    </div>
  </div>
  {@render files()}
  <p class="keep soft surface">
    <Text
      value="Keep this page open. A phone that sleeps is a computer that is missing.
      {header.recorded ? 'This room records all commands.' : ''}"
    />
  </p>
  <div class="folds stack">
    <Disclosure title="Connection" chosen={connection}>
      <LobbyMembers {members} />
      <LobbyLinkQuality {header} members={devices} onAdopt={actions.chooseProfile} />
    </Disclosure>
    <Disclosure title="More" chosen="your seat, {header.protocolTitle}, the invitation">
      <LobbyStart {header} {members} {actions} startDisabledBecause={null} {split} {bots} {hall} />
      <Invite code={header.code} url={header.inviteUrl} tabUrl={header.tabUrl} />
      <PairingCodeForm onCode={actions.askPairing} />
    </Disclosure>
  </div>
</main>

<style>
  main {
    display: flex;
    flex-direction: column;
    gap: var(--s4);
    max-width: 480px;
    min-height: 100dvh;
    margin: 0 auto;
    padding: var(--s2) var(--s5) var(--s4);
  }

  header {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto auto;
    align-items: center;
  }

  h1 {
    font-size: var(--t-xl);
    font-weight: var(--regular);
  }

  h2 {
    font-size: var(--t-l);
  }

  .waiting {
    display: flex;
    gap: var(--s3);
  }

  .keep {
    padding: var(--s3) var(--s4);
  }

  .folds {
    margin-top: auto;
  }
</style>
