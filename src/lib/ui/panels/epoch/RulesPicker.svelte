<script lang="ts" module>
  import type { EpochChoice } from './epoch-choice.ts';

  export type EpochRules<Name> = { readonly protocol: Name } & Omit<
    EpochChoice,
    'protocol' | 'seats' | 'state'
  >;
</script>

<script lang="ts" generics="Name extends RoomProtocolName">
  import type { Snippet } from 'svelte';
  import {
    type SwitchChoice,
    switchesForSeats,
    withChosenSwitch,
  } from '#protocols/shared/contract/switches.ts';
  import {
    isBuiltIn,
    protocolNamed,
    type ProtocolFamily,
    type RoomProtocolName,
  } from '#protocols/registry.ts';
  import BugPicker from './BugPicker.svelte';
  import FaultTolerance from './FaultTolerance.svelte';
  import OptionsRow from './OptionsRow.svelte';
  import TimeoutsRow from './TimeoutsRow.svelte';
  import ProtocolPicker from './ProtocolPicker.svelte';

  /** Chooses the protocol, the timing profile and the planted bug for the next epoch. `seats` is the cluster's size. */
  interface Props {
    rules: EpochRules<Name>;
    readonly families: readonly ProtocolFamily<Name>[];
    readonly seats: number;
    /** Returns the switches to turn on when a protocol is chosen. By default, there are none. */
    readonly defaultSwitches?: (protocol: Name) => SwitchChoice;
    /** Whether the replicas have real links, which the timeouts can follow. */
    readonly isRoom?: boolean;
    /** More rows of settings. */
    readonly children?: Snippet;
  }
  let {
    rules = $bindable(),
    families,
    seats,
    defaultSwitches = () => ({ switches: [] }),
    isRoom = false,
    children,
  }: Props = $props();
  const offered = $derived(protocolNamed(rules.protocol).switches);
  const switches = $derived(switchesForSeats(rules, seats, offered));

  const change = (part: Partial<EpochRules<Name>>) => (rules = { ...rules, ...part });
  const choose = (protocol: Name) => change({ protocol, bug: null, ...defaultSwitches(protocol) });

  /** Planting a bug turns the default switches off, because one may replace the rule that the bug breaks, and hide it. */
  function plant(bug: string | null, needs: readonly string[]) {
    const defaults = defaultSwitches(rules.protocol).switches;
    const chosen = rules.switches.filter((name) => !defaults.includes(name));
    change({ bug, switches: [...new Set([...chosen, ...(bug === null ? defaults : needs)])] });
  }
</script>

<ProtocolPicker {families} chosen={rules.protocol} onChoose={choose} />

<div>
  {@render children?.()}
  <TimeoutsRow
    protocol={rules.protocol}
    {seats}
    switches={rules.switches}
    {isRoom}
    chosen={rules.profile}
    onChoose={(profile) => change({ profile })}
  />
  <OptionsRow
    {families}
    chosen={rules.protocol}
    onChoose={choose}
    {switches}
    onToggle={(name, on) => change(withChosenSwitch(rules, name, on, offered))}
    alsoOn={rules.bug === null ? [] : ['a planted bug']}
  >
    {#key rules.protocol}
      {#if isBuiltIn(rules.protocol)}
        <BugPicker protocol={rules.protocol} chosen={rules.bug} onChoose={plant} />
      {/if}
    {/key}
  </OptionsRow>
</div>

<FaultTolerance protocol={rules.protocol} size={seats} {switches} />
