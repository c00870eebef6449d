/** The sizes of the decorations around a replica. ReplicaSign.svelte draws them, and layouts reserve the space. */

/** A liar's halo, the arc of a timer and the badges end this many radii from the centre. */
export const haloRadii = 1.2;

/** The crown's width is `radii` times the replica's radius, and at least `emMin` em. `aspect` is height ÷ width. */
export const crownProportions = { radii: 0.72, emMin: 1.1, aspect: 0.7 } as const;
