/** The figures of a protocol, computed from its quorums, its formulas and a simulated run. */
import type { AnyHarness } from '#protocols/shared/checking/harness.ts';
import type { Guide } from '#protocols/shared/contract/display/guide.ts';
import { seatsForOneFault, type AnyOutline, type ProtocolName } from '#protocols/registry.ts';
import { recordMessageFlow } from './message-flow.ts';

export interface ProtocolKeyFigure {
  readonly title: string;
  readonly value: string;
  readonly remark: string;
}

const onSlowNetwork: Readonly<Record<AnyHarness['timing'], Omit<ProtocolKeyFigure, 'title'>>> = {
  'partially synchronous': {
    value: 'Safe, but may stop',
    remark: 'it goes on when messages arrive within its timeouts',
  },
  asynchronous: { value: 'Safe, and goes on', remark: 'it ends with probability 1' },
  synchronous: { value: 'Not safe', remark: 'a late message counts as a fault' },
};

const withoutOrder = { value: 'Goes on, not safe', remark: 'reads can be old, and writes lost' };

/** The formula that gives `count` for f = 1, such as `3f + 1` for 4. */
const inTermsOfF = (count: number): string => `${count === 2 ? '' : count - 1}f + 1`;

/** Computes the key figures of a protocol, with all its optional switches off. */
export function protocolKeyFiguresOf(harness: AnyHarness, guide: Guide): ProtocolKeyFigure[] {
  const { protocol } = harness;
  const n = seatsForOneFault(protocol.name as ProtocolName);
  const quorum = protocol.quorum(n);
  const mayLie = harness.liarsTolerated(n, []) > 0;
  return [
    {
      title: mayLie ? 'Replicas for f liars' : 'Replicas for f crashes',
      value: inTermsOfF(n),
      remark: mayLie ? `${n} tolerate one liar` : `${n} tolerate one crash, and no liar`,
    },
    { title: 'Quorum', value: inTermsOfF(quorum), remark: `${quorum} of ${n}`, ...guide.quorum },
    ...messagesOf(protocol),
    delaysOf(harness, guide),
    {
      title: 'On a slow network',
      ...(protocol.isUnordered ? withoutOrder : onSlowNetwork[harness.timing]),
    },
  ];
}

/** The message complexity. The value is the formula of the cheapest case, and the remark lists the other cases. */
function messagesOf({ messageCounts, instances, terms }: AnyOutline): ProtocolKeyFigure[] {
  const [cheapest, ...others] = messageCounts?.formulas.toReversed() ?? [];
  if (!cheapest) return [];
  const unit = messageCounts?.countedPer ?? (instances ? 'decision' : terms.entry);
  const cases = [cheapest.title, ...others.map(({ text, title }) => `${text} ${title}`)];
  return [{ title: `Messages per ${unit}`, value: cheapest.text, remark: cases.join('; ') }];
}

function delaysOf(harness: AnyHarness, guide: Guide): ProtocolKeyFigure {
  const { steps } = recordMessageFlow(harness, guide, 'none');
  const decided = steps.findIndex(({ deciders }) => deciders.length > 0);
  // For a protocol with a log, do not count the first step, which only delivers the client's request.
  return harness.protocol.instances
    ? { title: 'Message delays', value: `${decided + 1}`, remark: 'in the run without a fault' }
    : {
        title: 'Message delays',
        value: `${decided}`,
        remark: 'until the first replica executes a command',
      };
}
