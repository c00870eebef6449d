<script lang="ts" module>
  import type { GroupPicture } from '#runtime/hall/group-messages.ts';

  const looks = {
    commits: { icon: 'check', tone: 'tone-ok' },
    gathering: { icon: 'groups', tone: 'soft' },
    forked: { icon: 'branch', tone: 'tone-fail' },
    stopped: { icon: 'broken', tone: 'tone-fail' },
    'no quorum': { icon: 'warning', tone: 'tone-fail' },
    stalled: { icon: 'clock', tone: 'tone-unknown' },
    starting: { icon: 'restart', tone: 'soft' },
    silent: { icon: 'unknown', tone: 'soft' },
  } as const;
</script>

<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';

  /** An icon for the state of a group's cluster, so that colour is not the only cue. */
  const { state }: { readonly state: GroupPicture['state'] } = $props();
</script>

<span class="row {looks[state].tone}"><Icon name={looks[state].icon} size="1.1em" /></span>
