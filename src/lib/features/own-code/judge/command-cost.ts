/** What one command costs in a steady cluster of three, from the client's request until every replica has committed it. */

/** The network traffic for one command, including heartbeats and answers. */
export interface CommandCost {
  readonly messages: number;
  /** The total size of the messages, encoded as JSON. */
  readonly bytes: number;
}

/** The cost of a command in the sample solution. A test compares these numbers with the judge's measurement. */
export const sampleCommandCost: CommandCost = { messages: 8, bytes: 672 };

export function describeCommandCost({ messages, bytes }: CommandCost): string {
  const sample = `${sampleCommandCost.messages} and ${sampleCommandCost.bytes}`;
  return `A command takes ${messages} messages and ${bytes} bytes. In the sample, it takes ${sample}.`;
}
