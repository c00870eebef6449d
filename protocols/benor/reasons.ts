/** The explanations that screens show for a Ben-Or replica's events. */
const lesson = 'toss-for-it';

export const reasons = {
  inputRefused: {
    lesson,
    text: 'A replica takes one input for each instance, and only before it knows the decision. With a second input it could report two values.',
  },
  proposed: {
    lesson,
    text: 'A replica proposes a value only if a majority of all replicas reported it. So no two values are proposed in one phase.',
  },
  adopted: {
    lesson,
    text: 'Somebody proposed this value, so another replica may have decided it already. Everybody must then take the same value into the next phase.',
  },
  flipped: {
    lesson,
    text: 'The replica heard too few proposals, so nobody has decided in this phase, and both values are safe. The network could defeat any fixed rule for ever, but it cannot control a coin.',
  },
};
