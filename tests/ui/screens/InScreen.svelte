<script lang="ts">
  import { setRoomProtocol } from '#ui/cluster/protocols/protocol-context.ts';
  import { setPeopleDirectory } from '#ui/cluster/model/people-context.ts';
  import { setTextFilter } from '#ui/cluster/model/untrusted/text-filter-context.ts';
  import { setTimeTravel } from '#ui/cluster/time/time-travel-context.ts';

  /** Draws a part of a screen with the contexts that its page gives it. */
  const { Part, props, protocol, screen } = $props();
  setRoomProtocol(() => protocol);
  setTimeTravel(() => screen.timeTravel);
  setTextFilter(() => screen.filterText ?? ((data) => data));
  setPeopleDirectory(() => screen.peopleDirectory);
</script>

<Part {...props} />
