/** K23: liars that help correctly, but just before each timeout, do not set the speed of a replica that catches up. */
import { describe, expect, test } from 'vitest';
import { retryPeriodOf } from '#protocols/shared/kit/answers.ts';
import { bySuiteSize } from '../../setup/suite-size.ts';
import { harnessOf, logProtocols } from '../fixtures/harnesses.ts';
import { sampleProtocols } from '../fixtures/protocol-rows.ts';
import { absences, Comeback, type Pace } from './slow-peers.ts';

const protocolsForLiars = logProtocols.filter((name) => harnessOf(name).protocol.signed);

interface Case {
  readonly missed: keyof typeof absences;
  readonly lie: string;
  readonly pace: Pace;
}

const oneAtATime = { lie: 'give one thing at a time', pace: { gives: 'one' } } as const;
const late = { lie: 'give whole answers late', pace: { gives: 'all' } } as const;
const oldState = { lie: 'give an old state', pace: { gives: 'one', frozenAfter: 16 } } as const;

const quickCases: readonly Case[] = [
  { missed: 'a state', ...oneAtATime },
  { missed: 'a state', ...oldState },
  { missed: 'many decisions', ...oneAtATime },
  { missed: 'a few decisions', ...oneAtATime },
];
const cases = bySuiteSize({
  quick: quickCases,
  full: [...quickCases, { missed: 'a state', ...late }, { missed: 'many decisions', ...late }],
});

describe.each(sampleProtocols(protocolsForLiars))('%s', (name) => {
  describe.each(bySuiteSize({ quick: [4], full: [4, 7] }))('with %i seats', (nodes) => {
    test.each(cases)(
      '[K23] a replica gets $missed in time, although f neighbours $lie',
      ({ missed, pace }) => {
        const comeback = new Comeback(name, nodes, absences[missed], pace);
        const periods =
          comeback.ticksUntilLevel() / retryPeriodOf(comeback.cluster.simulation.timing);
        // Two periods for each liar, two to notice the lag, and one for the work.
        expect(periods).toBeLessThanOrEqual(2 * comeback.liars.length + 3);
        expect(comeback.hasInstalled).toBe(missed === 'a state');
      },
    );
  });

  test('[K23] a replica whose answers take longer than two periods gets a state, and few bytes twice', () => {
    const comeback = new Comeback(name, 4, absences['a state'], null);
    const { cluster, away } = comeback;
    cluster.delay(away, cluster.others(away), 800);
    for (const other of cluster.others(away)) cluster.delay(other, [away], 800);
    const pieces: string[] = [];
    cluster.onEnvelope = (_, messages) => {
      const texts = messages.map((message) => JSON.stringify(message));
      pieces.push(...texts.filter((text) => text.startsWith('{"type":"DATA"')));
    };
    expect(comeback.ticksUntilLevel()).toBeLessThanOrEqual(20_000);
    expect(pieces.length).toBeLessThan(1.15 * new Set(pieces).size);
  });
});
