<script lang="ts">
  import { untrack } from 'svelte';
  import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';
  import FacilitatorList from './FacilitatorList.svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import GuideLink from '#ui/base/site/GuideLink.svelte';
  import { maskText, type PeopleSheetView, type PersonView } from './people-view.ts';
  import DoorControls from './DoorControls.svelte';
  import HallGuestList from './HallGuestList.svelte';
  import PersonRow from './PersonRow.svelte';
  import RemovedGuests from './RemovedGuests.svelte';
  import ReturningMembers from './ReturningMembers.svelte';
  import RecentWrites from './RecentWrites.svelte';

  /** The sheet *People*, with the facilitator's moderation tools. From any screen, an action takes only two presses. */
  interface Props {
    readonly view: PeopleSheetView;
    readonly actions: FacilitatorActions;
    /** Whether this screen is a blanked wall, which the audience may see. Names are then masked by default. */
    readonly isOnWall: boolean;
    readonly onClose: () => void;
  }
  const { view, actions, isOnWall, onClose }: Props = $props();
  const { isBlank, isDrawn, isDrawnForGood, hidden } = $derived(view.people);
  const { hall } = $derived(view);
  const hasHall = $derived(hall.isOpen || hall.count > 0);
  /** Omits members who have moved to the hall, because the hall's list shows them. */
  const all = $derived.by(() => {
    const inHall = new Set(hasHall ? hall.guests.map(({ id }) => id) : []);
    return view.people.all.filter(({ id, state }) => state !== 'absent' || !inHall.has(id));
  });

  let problem = $state('');
  function moveOf({ id, state, facilitator, bot }: PersonView) {
    if (!hall.isOpen || hall.isInLesson || state !== 'here' || facilitator || bot !== '')
      return null;
    return { label: 'To the hall', press: async () => (problem = await actions.sendToHall(id)) };
  }

  /** Members who were flooding when the sheet opened come first. The order is then fixed, so no row moves during a tap. */
  const first = untrack(() => new Set(all.flatMap(({ id, flood }) => (flood ? id : []))));
  const rows = $derived(all.toSorted((a, b) => Number(first.has(b.id)) - Number(first.has(a.id))));

  /** If newcomers need approval, a phone shows the admission controls first. */
  const isApproving = untrack(() => view.door?.entry === 'approval');
  /** If guests wait for approval, the hall's long list goes last, so that it does not push them out of view. */
  const isHallLast = untrack(() => (view.door?.waiting.length ?? 0) > 0);
  /** After a bulk removal, people ask to be let back in, so that section goes to the top. */
  const hadRemoved = untrack(() => (view.door?.lastRemoved.length ?? 0) > 0);

  function callRoll() {
    void actions.startRollCall();
    onClose();
  }

  let isInFull = $state(false);
  const isMasked = $derived(isOnWall && !isInFull);

  const displayName = (name: string): string => (isMasked && !isDrawn ? maskText(name) : name);
  /** The members who seem to be back on another device. Reading `view` recomputes the list when the view changes. */
  const returners = $derived(view && actions.returners());

  const counts = $derived(
    (['here', 'absent', 'removed'] as const).flatMap((state) => {
      const { length } = all.filter((person) => person.state === state);
      return length > 0 ? `${length} ${state}` : [];
    }),
  );
</script>

{#snippet hallGuests()}
  {#if hasHall}<HallGuestList {hall} {actions} isMasked={isMasked && !isDrawn} />{/if}
{/snippet}

<Sheet title="People" {onClose} wide>
  <div class="people">
    <div class="all">
      <button
        class={{ primary: isBlank }}
        type="button"
        onclick={() => actions.blankWall(!isBlank)}
      >
        <Icon name="screen" /><Text value={isBlank ? 'Show the wall' : 'Blank the wall'} />
      </button>
      {#if !isDrawnForGood}
        <button
          class={{ primary: isDrawn }}
          type="button"
          onclick={() => actions.drawNames(!isDrawn)}
        >
          <Icon name="epoch" /><Text value={isDrawn ? 'Show typed names' : 'Draw all names'} />
        </button>
      {/if}
      {#if view.door?.mayCallRoll}
        <button
          type="button"
          disabled={view.rollCall !== null}
          aria-describedby="people-roll-call"
          onclick={callRoll}
        >
          <Icon name="groups" />Start a roll call
        </button>
        <p id="people-roll-call" class="small soft">
          Against a script: keeps only the people who type a code from the wall.
        </p>
      {/if}
      {#if isOnWall}
        <label class="checkable">
          <input type="checkbox" bind:checked={isInFull} />
          Show names and values in full. The hall may see this screen.
        </label>
      {/if}
    </div>
    {#if returners.length > 0}<ReturningMembers {returners} {actions} {displayName} />{/if}
    {#if view.door && hadRemoved}<RemovedGuests door={view.door} {actions} />{/if}
    {#if !isHallLast}{@render hallGuests()}{/if}
    <div class="columns">
      <section class="stack" aria-labelledby="people-everybody">
        <h3 id="people-everybody">
          <Text value={hasHall ? 'Outside the hall' : 'Everybody'} />
          <span class="soft number"><Text value={counts.join(', ')} /></span>
        </h3>
        <p class="small soft">Removal hides the name and all they wrote.</p>
        {#if isDrawnForGood}
          <p class="small soft">
            You have renamed more people than this room can list, so it draws all other names from
            now on.
          </p>
        {/if}
        <ul>
          {#each rows as person (person.id)}
            <PersonRow {person} move={moveOf(person)} {actions} isMasked={isMasked && !isDrawn} />
          {/each}
        </ul>
        {#if problem}
          <p class="small tone-fail" role="alert"><Text value={problem} /></p>
        {/if}
        <button
          type="button"
          disabled={view.bots.fullBecause !== null}
          onclick={() => actions.addBots(1)}
        >
          <Icon name="bot" />Add a bot
        </button>
      </section>
      <div class="more">
        {#if view.header.epoch > 0}<RecentWrites {hidden} {actions} {isMasked} />{/if}
        {#if view.door}
          <div class={{ first: isApproving }}>
            <DoorControls
              door={view.door}
              inHall={hall.guests}
              {actions}
              isMasked={isMasked && !isDrawn}
            />
          </div>
          {#if !hadRemoved}<RemovedGuests door={view.door} {actions} />{/if}
        {/if}
        <FacilitatorList {view} {actions} {displayName} />
      </div>
    </div>
    {#if isHallLast}{@render hallGuests()}{/if}
    <GuideLink
      to="security#if-somebody-disturbs-your-room"
      title="If somebody disturbs your room"
    />
  </div>
</Sheet>

<style>
  .all,
  .columns {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: var(--s2) var(--s5);
    align-items: start;
  }

  .all p {
    align-self: center;
  }

  .all label {
    grid-column: 1 / -1;
  }

  section > button {
    justify-self: start;
  }

  .people {
    display: contents;
  }

  .people :global(section.stack) {
    grid-template-columns: minmax(0, 1fr);
  }

  .people :global(h3) {
    font-size: var(--t-m);
  }

  .people :global(h3 span.soft) {
    margin-left: var(--s1);
    font-weight: var(--regular);
  }

  .more {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s5);
  }

  @media (--narrow) {
    .all {
      gap: var(--s2);
    }

    .all button {
      padding-inline: var(--s2);
      font-size: var(--t-s);
    }

    .columns {
      grid-template-columns: minmax(0, 1fr);
      gap: var(--s5);
    }

    .more {
      display: contents;
    }

    .first {
      order: -1;
    }

    /* Limits the list's height, so that a full room does not push the other sections far down. */
    ul {
      max-height: 36dvh;
      overflow-y: auto;
      border-bottom: 1px solid var(--line);
    }
  }
</style>
