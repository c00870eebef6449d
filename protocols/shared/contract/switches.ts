/** Options of an epoch, the same for all its replicas and clients. */

/** An option. It is off unless the epoch names it. */
export interface Switch {
  /** Lowercase words with hyphens. */
  readonly name: string;
  readonly title: string;
  /** Its benefit and its cost, in one sentence each. */
  readonly benefit: string;
  readonly costs: string;
  /** The switches that cannot be on together with this one, if any. Each of them must exclude this one too. */
  readonly excludes?: readonly string[];
  /** The minimum cluster size with this switch on, if it is above the protocol's own minimum. */
  readonly votersMin?: number;
  /** Set if replicas keep their logs in memory only, so that a faulty disk changes nothing. */
  readonly isDiskless?: true;
  /** Set if a replica whose votes come late gets no turn to lead. */
  readonly skipsSlowLeaders?: true;
  /** Set if a replica that has missed its turn to lead gets no more turns while it is away. */
  readonly skipsAbsentLeaders?: true;
  /** Set if free rooms and demos turn this switch on by default. Lessons and simulations name their own switches. */
  readonly isOnInRooms?: true;
  /** Free rooms with at least this many seats turn this switch on, unless a facilitator has set it. */
  readonly autoSeatsMin?: number;
  /** The message types that are sent only while this switch is on, if any. */
  readonly messages?: readonly string[];
}

/** The fewest voters of `protocol` when the switches `enabled` are on. */
export function votersMinOf(
  protocol: { readonly votersMin: number; readonly switches: readonly Switch[] },
  enabled: readonly string[],
): number {
  const active = protocol.switches.filter(({ name }) => enabled.includes(name));
  return Math.max(protocol.votersMin, ...active.map(({ votersMin = 0 }) => votersMin));
}

/** `enabled` with the switch `name` turned on or off. Turning it on turns off the switches that it excludes. */
export function withSwitch(
  enabled: readonly string[],
  name: string,
  isOn: boolean,
  offered: readonly Switch[],
): string[] {
  const excluded = offered.find((option) => option.name === name)?.excludes ?? [];
  const others = enabled.filter((other) => other !== name);
  return isOn ? [...others.filter((other) => !excluded.includes(other)), name] : others;
}

/** The switches of a room's epoch. */
export interface SwitchChoice {
  /** The names of the switches that are on. */
  readonly switches: readonly string[];
  /** The switches that follow the number of seats, because nobody has set them. A lesson has none. */
  readonly autoSwitches?: readonly string[] | undefined;
}

/** `choice` after a person has turned the switch `name` on or off. That switch no longer follows the seats. */
export function withChosenSwitch(
  { switches, autoSwitches = [] }: SwitchChoice,
  name: string,
  isOn: boolean,
  offered: readonly Switch[],
) {
  return {
    switches: withSwitch(switches, name, isOn, offered),
    autoSwitches: autoSwitches.filter((other) => other !== name),
  };
}

/** The switches that are on in a cluster of `seats`. An automatic switch stays off if a chosen one excludes it. */
export function switchesForSeats(
  { switches, autoSwitches = [], bug }: SwitchChoice & { readonly bug?: string | null },
  seats: number,
  offered: readonly Switch[],
): string[] {
  const chosen = switches.filter((name) => !autoSwitches.includes(name));
  // A switch could hide a planted bug.
  if (bug) return chosen;
  const added = offered
    .filter(
      ({ name, autoSeatsMin = Infinity }) => autoSwitches.includes(name) && seats >= autoSeatsMin,
    )
    .filter(({ excludes = [] }) => !excludes.some((name) => chosen.includes(name)));
  return [...chosen, ...added.map(({ name }) => name)];
}

/** Why the switches in `enabled` cannot all be on together, or `null`. Unknown names are ignored. */
export function switchesProblem(
  enabled: readonly string[],
  offered: readonly Switch[],
): string | null {
  for (const { name, title, excludes = [] } of offered) {
    if (!enabled.includes(name)) continue;
    const other = offered.find(
      (option) => excludes.includes(option.name) && enabled.includes(option.name),
    );
    if (other) return `“${title}” and “${other.title}” exclude each other.`;
  }
  return null;
}

/** The protocol's title, with the switches that new rooms have and `enabled` lacks: `PBFT without “Complaints”`. */
export function titleWithSwitches(
  { title, switches }: { readonly title: string; readonly switches: readonly Switch[] },
  enabled: readonly string[],
): string {
  const lacking = switches.filter(
    ({ name, isOnInRooms }) => isOnInRooms && !enabled.includes(name),
  );
  const names = lacking.map((option) => `“${option.title}”`);
  return names.length === 0 ? title : `${title} without ${names.join(' and ')}`;
}
