<script lang="ts" module>
  import type { EpochChoice } from './epoch-choice.ts';

  export type EpochRules<Name> = { protocol: Name } & {
    -readonly [Key in 'profile' | 'bug' | 'switches']: EpochChoice[Key];
  };
</script>

<script lang="ts" generics="Name extends RoomProtocolName">
  import { withSwitch } from '#protocols/shared/contract/switches.ts';
  import {
    isBuiltIn,
    protocolNamed,
    type Family,
    type RoomProtocolName,
  } from '#protocols/registry.ts';
  import BugPicker from './BugPicker.svelte';
  import TimingProfilePicker from './TimingProfilePicker.svelte';
  import ProtocolPicker from './ProtocolPicker.svelte';

  /** Chooses the protocol, the timing profile and the planted bug of a next epoch with so many `seats`. */
  interface Props {
    rules: EpochRules<Name>;
    readonly families: readonly Family<Name>[];
    readonly seats: number;
  }
  let { rules = $bindable(), families, seats }: Props = $props();
  const offered = $derived(protocolNamed(rules.protocol).switches);
</script>

<ProtocolPicker
  {families}
  chosen={rules.protocol}
  {seats}
  onChoose={(protocol) => {
    rules.protocol = protocol;
    rules.bug = null;
    rules.switches = [];
  }}
  switches={rules.switches}
  onToggle={(name, on) => (rules.switches = withSwitch(rules.switches, name, on, offered))}
/>

<TimingProfilePicker
  protocol={rules.protocol}
  chosen={rules.profile}
  onChoose={(profile) => (rules.profile = profile)}
/>

{#key rules.protocol}
  {#if isBuiltIn(rules.protocol)}
    <BugPicker
      protocol={rules.protocol}
      chosen={rules.bug}
      onChoose={(bug, needs) => {
        rules.bug = bug;
        rules.switches = [...new Set([...rules.switches, ...needs])];
      }}
    />
  {/if}
{/key}
