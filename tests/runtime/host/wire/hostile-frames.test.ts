/** Hostile frames to running hosts: there is no exception and no violation, and honest clients are served. */
import { expect, test } from 'vitest';
import { protocolNames } from '#protocols/registry.ts';
import { attackHosts } from './hostile-frames.ts';
import { sampleProtocols } from '../../../protocols/fixtures/protocol-rows.ts';
import { bySuiteSize } from '../../../setup/suite-size.ts';

const frames = bySuiteSize({ quick: 800, full: 2_000 });

test.each(sampleProtocols(protocolNames))(
  `hosts of %s survive ${frames} hostile frames, and clients get answers`,
  (protocol) => {
    const outcome = attackHosts({ protocol, frames, seed: 7 });
    expect(outcome.wrong).toBeNull();
    expect(outcome.frames).toBe(frames);
    // The attack must reach every layer.
    for (const count of [outcome.malformed, outcome.undecoded, outcome.handed]) {
      expect(count).toBeGreaterThan(bySuiteSize({ quick: 12, full: 30 }));
    }
    expect(outcome.asked).toBeGreaterThan(bySuiteSize({ quick: 4, full: 10 }));
    expect(outcome.unanswered).toBe(0);
  },
);
