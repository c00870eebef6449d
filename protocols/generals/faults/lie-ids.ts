/** The ids of the lies of the generals. Links and saved runs hold them, so they never change. */
export const generalsLie = {
  equivocate: 'GL1',
  relayOpposite: 'GL2',
  sendToSome: 'GL3',
  staySilent: 'GL4',
  collude: 'GL5',
  sendEarly: 'GL6',
  sendLate: 'GL7',
  inventOrder: 'GL8',
  floodOrders: 'GL9',
} as const;
