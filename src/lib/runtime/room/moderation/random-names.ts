/** Random display names for people. They are short and friendly, and none is an insult. */
import type { MemberId } from '#protocols/shared/contract/ids.ts';

/** The pool of random names. It has more than a full room needs. */
const words = `
  Acorn Almond Alpaca Anchor Apricot Atlas Bamboo Banjo Beacon Bison Breeze Bridge Cactus Canoe Canyon Cashew
  Cedar Cello Cloud Clover Cobalt Comet Compass Condor Copper Cosmos Crane Delta Dolphin Dune Eagle Echo
  Elm Falcon Fern Finch Fjord Flute Galaxy Gecko Glacier Harbour Heron Horizon Ibis Igloo Island Jaguar
  Jupiter Kayak Kite Koala Lagoon Lantern Lemur Lotus Lynx Mango Maple Marble Meadow Meteor Mint Nebula
  Neptune Nutmeg Oak Oasis Ocean Orbit Orca Otter Owl Panda Papaya Pebble Penguin Piano Pine Pixel
  Planet Prism Puffin Puma Quartz Quasar Radar Reef Rocket Saturn Sequoia Spruce Summit Swan Tango Tiger
  Topaz Toucan Tulip Tundra Valley Velvet Violin Volcano Walnut Wave Zebra Zenith
`
  .trim()
  .split(/\s+/);

/**
 * The first name for `id` that is free. The id chooses the first word, so all screens draw the same. When all words
 * are taken, they get numbers: `Otter 2`.
 *
 * @param drawn how many names were drawn before, and are all taken
 */
export function randomNameFor(id: MemberId, isTaken: (name: string) => boolean, drawn = 0): string {
  const first = Number.parseInt(id.slice(0, 8), 16);
  for (let tried = drawn - (drawn % words.length); ; tried++) {
    const round = Math.floor(tried / words.length) + 1;
    const name = `${words[(first + tried) % words.length]}${round > 1 ? ` ${round}` : ''}`;
    if (!isTaken(name)) return name;
  }
}
