/** How long a test waits for one thing, in ms. Five tabs on two busy cores need time to load, link, elect and draw. */
export const waitTimeoutMs = 40_000;
