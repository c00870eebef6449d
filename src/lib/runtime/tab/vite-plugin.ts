/** Keeps prose that only screens show out of the replica's worker, which every seat loads. */
import type { Plugin } from 'vite';

/** For the build of one worker. The replica's worker gets no answers to "Why?": it checks events, and tells none. */
export function withoutReasonsPlugin(): Plugin {
  let isReplica = false;
  return {
    name: 'synod-without-reasons',
    enforce: 'pre',
    buildStart({ input }) {
      isReplica = Object.values(input).some((path) => path.endsWith('/replica.worker.ts'));
    },
    load: {
      filter: { id: /\/protocols\/\w+\/reasons\.ts$/ },
      handler: () => (isReplica ? 'export const reasons = {};' : null),
    },
  };
}
