import { LoopbackHub, type LoopbackSource } from '#runtime/mesh/loopback.ts';
import { meshContract } from './contract.ts';
import { createPorts } from './ports.ts';

meshContract('the links within one page', () => {
  const hub = new LoopbackHub(createPorts());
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
