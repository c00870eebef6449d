/** The key that automatic writes, one-word writes and the two words of a lie use. Screens name any other key. */
export const lunchKey = 'lunch';
