<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import type { FacilitatorActions } from '#ui/panels/facilitator/facilitator-actions.ts';
  import type { ReturningMemberView } from '#ui/panels/facilitator/moderation-actions.ts';

  /** People who seem to have come back on another device. Only the facilitator can tell whether that is true. */
  interface Props {
    readonly returners: readonly ReturningMemberView[];
    readonly actions: Pick<FacilitatorActions, 'passOn'>;
    readonly displayName: (name: string) => string;
  }
  const { returners, actions, displayName }: Props = $props();
  const shownMax = 4;
</script>

<section class="stack" aria-labelledby="people-returners">
  <h3 id="people-returners">Back on another device?</h3>
  <p class="small soft">Anybody can say so. Agree only if you know that it is the same person.</p>
  <ul>
    {#each returners.slice(-shownMax) as { id, name, was, nameBefore, isStillHere } (id)}
      <li class="listed">
        <div>
          <bdi translate="no">{displayName(name)}</bdi>
          <span class="small soft">
            <Text
              value={isStillHere ? 'The first device is still here.' : 'The first device is gone.'}
            />
          </span>
        </div>
        <button type="button" onclick={() => actions.passOn(was, id)}>
          <Text value="Give name and score of" />
          <bdi translate="no">{displayName(nameBefore)}</bdi>
        </button>
      </li>
    {/each}
  </ul>
</section>

<style>
  li {
    flex-wrap: wrap;
  }
</style>
