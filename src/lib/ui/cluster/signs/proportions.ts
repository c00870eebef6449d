/** The room that the signs around a replica take. ReplicaSign.svelte draws by these numbers, and layouts reserve by them. */

/** A liar's halo, the arc of a timer and the badges end this many radii from the centre. */
export const haloRadii = 1.2;

/** The crown is `radii` wide, but at least `emMin` of the text around it. Its height is `aspect` of its width. */
export const crownProportions = { radii: 0.72, emMin: 1.1, aspect: 0.7 } as const;
