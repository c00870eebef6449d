import { LoopbackHub, type LoopbackSource } from '#runtime/mesh/loopback.ts';
import { meshContract } from './contract.ts';
import { createMessagePorts } from './message-ports.ts';

meshContract('the links within one page', () => {
  const hub = new LoopbackHub(createMessagePorts());
  const sources: LoopbackSource[] = [];
  return {
    source: ({ id }) => {
      const source = hub.source(id);
      sources.push(source);
      return source;
    },
    sever: () => sources.forEach((source) => source.sever()),
  };
});
