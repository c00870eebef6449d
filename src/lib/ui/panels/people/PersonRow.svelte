<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';
  import { type PersonView, maskText } from './people-view.ts';
  import MessageFloodNote from './MessageFloodNote.svelte';

  /** One person in the sheet *People*. Each button acts at once. */
  interface Props {
    readonly person: PersonView;
    readonly actions: FacilitatorActions;
    /** Whether the name is masked, so that the audience cannot read it. */
    readonly isMasked: boolean;
    /** More tags for this person. */
    readonly remarks?: readonly string[];
    /** The button that moves this person into the hall or out of it. */
    readonly move?: { readonly label: string; readonly press: () => void } | null;
  }
  const { person, actions, isMasked, remarks = [], move = null }: Props = $props();
  const { id, state: standing, mine, facilitator, bot, isRenamed } = $derived(person);
  const isRemoved = $derived(standing === 'removed');
  const name = $derived(
    isMasked && !(isRemoved || isRenamed || mine || bot) ? maskText(person.name) : person.name,
  );
  const tags = $derived(
    [
      mine && 'you',
      facilitator && 'facilitator',
      bot,
      standing === 'absent' && 'absent',
      isRenamed && !isRemoved && 'renamed',
      ...remarks,
    ].filter(Boolean),
  );

  let isEditing = $state(false);
  let typed = $state('');
  let problem = $state('');

  async function draw() {
    isEditing = true;
    await actions.drawName(id);
  }

  async function save(event: SubmitEvent) {
    event.preventDefault();
    problem = await actions.rename(id, typed);
    if (problem === '') typed = '';
  }

  async function undo() {
    isEditing = false;
    await actions.restoreName(id);
  }
</script>

<li class={['listed', { soft: standing !== 'here' }]}>
  <div>
    <bdi translate="no">{name}</bdi>
    <span class="small soft"><Text value={tags.join(', ')} /></span>
  </div>
  {#if isRemoved}
    <button
      type="button"
      aria-label="Undo the removal of {name}"
      onclick={() => actions.admit([id])}
    >
      Undo
    </button>
  {:else}
    {#if bot === ''}
      <span class="buttons">
        {#if move}
          <button type="button" aria-label="{move.label}: {name}" onclick={move.press}>
            <Text value={move.label} />
          </button>
        {/if}
        <button type="button" aria-label="Rename {name}" onclick={draw}>Rename</button>
      </span>
    {/if}
    {#if !mine && !facilitator}
      <button
        class="danger"
        type="button"
        aria-label="Remove {name}"
        onclick={() => actions.remove(id)}
      >
        Remove
      </button>
    {/if}
    {#if person.flood}<MessageFloodNote flood={person.flood} {isMasked} />{/if}
    {#if isEditing}
      <form onsubmit={save}>
        <input
          aria-label="Type another name for {name}"
          placeholder="Or type a name"
          autocomplete="off"
          bind:value={typed}
        />
        <button type="submit">Save</button>
        <button class="quiet" type="button" title="Gives the old name back" onclick={undo}>
          Undo
        </button>
        {#if problem}
          <p class="small tone-fail" role="alert"><Text value={problem} /></p>
        {/if}
      </form>
    {/if}
  {/if}
</li>

<style>
  .buttons {
    display: flex;
    gap: var(--s2);
  }

  .buttons:last-child {
    grid-column: 2 / -1;
    justify-self: end;
  }

  @media (--narrow) {
    /* On a narrow screen, give the name its own row: three buttons leave no room beside them. */
    li:has(.buttons > :nth-child(2)) > div {
      grid-column: 1 / -1;
    }

    .buttons:has(> :nth-child(2)) {
      grid-column: 2;
    }
  }

  form {
    display: grid;
    grid-column: 1 / -1;
    grid-template-columns: subgrid;
    padding-bottom: var(--s1);
  }

  form p {
    grid-column: 1 / -1;
  }
</style>
