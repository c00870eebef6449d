import { expect, test } from 'vitest';
import { createServerLog, logLimits } from '#signaling/hosting/log.ts';
import { parseOriginRule, type OriginRule } from '#signaling/hosting/origin.ts';
import { openLiveServer, TestTab } from './live-server.ts';
import { nonEmpty } from '../setup/present.ts';

function openLog() {
  const clock = { now: 0 };
  const lines: string[] = [];
  const log = createServerLog(
    (_level, sentence, fields) =>
      lines.push([sentence, ...Object.entries(fields).flat()].join(' ')),
    () => clock.now,
  );
  return { log, lines, clock };
}

test('[T9] no entry has a control character or a line break, and none is long', () => {
  const { log, lines } = openLog();
  const foreign = `a\u001b[2J\u009b2J\u0085\u202e\u2066\u2028\r\n\ud800${'b'.repeat(10_000)}`;
  log.warn(foreign, { origin: foreign });
  log.info('event', { origin: foreign });
  log.error('Failed:', new Error(foreign));
  expect(lines).toHaveLength(3);
  for (const line of nonEmpty(lines)) expect(line).toMatch(/^[ -~]{1,2100}$/);
});

test('[T8] a stranger’s origins cannot flood the log, nor hide another entry', async () => {
  const { log, lines, clock } = openLog();
  const server = await openLiveServer({ log, origins: parseOriginRule('') as OriginRule });
  const knock = (i: number) => TestTab.connect(server.url, { origin: `c${i}\u009b2J\u0085d` });
  for (let i = 0; i < logLimits.repeats.burst + 20; i += 1) await knock(i);
  expect(lines).toHaveLength(logLimits.repeats.burst);
  log.warn('The bus is down.');
  clock.now = 1_000 / logLimits.repeats.perSecond;
  await knock(99);
  expect(lines.slice(-2)).toEqual([
    'The bus is down.',
    'Refused a page that ORIGINS does not name. origin c99?2J?d skipped 20',
  ]);
  await server.close();
});
