<script lang="ts">
  import type { Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { media } from '#ui/base/kit/styles/media.ts';
  import { roomDisplayName } from '#ui/base/addresses/invitation-params.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import MenuGroup from '#ui/base/kit/overlays/MenuGroup.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import HallSwitch from '#ui/panels/facilitator/HallSwitch.svelte';
  import BarMenu from '#ui/panels/layout/BarMenu.svelte';
  import TopBar from '#ui/panels/layout/TopBar.svelte';
  import PairingCodeForm from '#ui/panels/people/PairingCodeForm.svelte';
  import PeopleButton from '#ui/panels/people/PeopleButton.svelte';
  import SplitButton from '#ui/screens/groups/SplitButton.svelte';
  import type { LobbyActions, LobbyView } from './lobby-view.ts';

  /** The bar above the lobby, with the menu *Room*. */
  interface Props {
    readonly view: LobbyView;
    readonly actions: LobbyActions;
    /** For facilitators: the button *Lessons*, and more buttons for the menu. */
    readonly lessonButtons: Snippet;
    readonly menuItems: Snippet;
    /** More buttons for the menu, which affect only this screen. */
    readonly children: Snippet;
  }
  const { view, actions, lessonButtons, menuItems, children }: Props = $props();
  const { header, hall } = $derived(view);
  const large = new MediaQuery(media['not-phone']);
  const wide = new MediaQuery(media.wide);
  /** Whether this tab is a wall, that is, wants no seat. A wall shows this lobby only while its user views the settings. */
  const isWall = $derived(view.members.some(({ mine, wantsSeat }) => mine && !wantsSeat));
  let isPairing = $state(false);
  const close = () => (isPairing = false);
</script>

{#snippet toWall()}
  <button class="quiet" type="button" onclick={() => actions.chooseSeat(false)}>
    <Icon name="screen" />Wall screen
  </button>
{/snippet}

{#snippet screenItems()}
  {@render children()}
  {#if large.current && !isWall}{@render toWall()}{/if}
  {#if !header.facilitator}
    <button type="button" aria-haspopup="dialog" onclick={() => (isPairing = true)}>
      <Icon name="link" />Pair as a second device
    </button>
  {/if}
{/snippet}

<TopBar>
  <p class={['small soft ellipsis', { facilitator: header.facilitator }]}>
    <Text
      value={
        header.facilitator
          ? 'You are the facilitator.'
          : roomDisplayName(header.code, header.facilitatorName)
      }
    />
  </p>
  {#snippet tools()}
    {#if large.current && isWall}{@render toWall()}{/if}
    {#if header.facilitator && wide.current}<SplitButton />{/if}
    {#if header.facilitator}{@render lessonButtons()}{/if}
    <PeopleButton />
    <BarMenu label="Room" guide="leading-a-workshop" {screenItems} onLeave={actions.leave}>
      {#if header.facilitator}
        <MenuGroup title="A workshop">
          {@render menuItems()}
          {#if !wide.current}<SplitButton />{/if}
          <div class="note"><HallSwitch {hall} onSet={actions.setHall} /></div>
        </MenuGroup>
      {/if}
    </BarMenu>
  {/snippet}
</TopBar>

{#if isPairing}
  <Sheet title="Pair as a second device" onClose={close}>
    <PairingCodeForm
      onCode={(code) => {
        close();
        actions.askPairing(code);
      }}
    />
  </Sheet>
{/if}

<style>
  .note {
    padding: 0 var(--s2) var(--s1);
  }

  @media (--phone) {
    .ellipsis {
      padding-left: var(--s2);
    }

    .facilitator {
      display: none;
    }
  }
</style>
