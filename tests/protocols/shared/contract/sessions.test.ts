/** The client table: every member keeps its quota, whatever the others do. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import type { Command } from '#protocols/shared/contract/service/commands.ts';
import { clientId, ownerOf, type ClientId } from '#protocols/shared/contract/ids.ts';
import { limits } from '#protocols/shared/contract/limits.ts';
import { serviceCheckpointSchema } from '#protocols/shared/contract/service/service.ts';
import { c, put } from '../../fixtures/ids.ts';
import { nonEmpty } from '../../../setup/present.ts';
import { testService } from '../../fixtures/service.ts';

const essay = put('essay', 'x'.repeat(limits.valueCharactersMax));
const essaysKept = Math.ceil(limits.resultBytesMax / (2 * limits.valueCharactersMax));
const get: Command = { op: 'get', key: 'x' };

/** Session `n` of the member that owns client `i`; later sessions have higher numbers. */
const session = (i: number, n: number): ClientId =>
  clientId(ownerOf(c(i)), n.toString(16).padStart(8, '0'));

class Log {
  service = testService();
  #index = 0;

  execute(client: ClientId, seq: number, command = get, ackedBelow = 1): string {
    const { result } = this.service.execute({ client, seq, ackedBelow, command }, ++this.#index);
    return result.ok ? 'done' : result.error;
  }

  /** Continues as another replica that fetched the state. */
  restart(): void {
    const text = JSON.stringify(this.service.checkpoint());
    this.service = testService();
    this.service.restoreCheckpoint(v.parse(serviceCheckpointSchema, JSON.parse(text)));
  }
}

describe('unacknowledged results', () => {
  test('a client that is gone blocks nobody: its oldest results are dropped', () => {
    const log = new Log();
    for (let seq = 1; seq <= essaysKept; seq++) log.execute(c(0), seq, essay);
    for (let i = 1; i <= 40; i++) expect(log.execute(c(i), 1, essay)).toBe('done');
    expect(log.execute(c(0), 1, essay)).toBe('forgotten');
    expect(log.execute(c(0), essaysKept, essay)).toBe('done');
  });

  test('the eviction of a result with the highest number leaves a state that replicas can load', () => {
    const log = new Log();
    log.execute(session(0, 1), limits.integerMax, essay);
    for (let seq = 1; seq <= essaysKept; seq++) log.execute(session(0, 2), seq, essay);
    log.restart();
    expect(log.execute(session(0, 1), limits.integerMax, essay)).toBe('forgotten');
  });

  test('a member that holds less than an equal quota loses nothing', () => {
    const log = new Log();
    const few = Math.floor(essaysKept / 4);
    for (let seq = 1; seq <= few; seq++) log.execute(c(1), seq, essay);
    const { service } = log;
    for (const client of [c(0), c(2)]) {
      for (let seq = 1; seq <= essaysKept; seq++) log.execute(client, seq, essay);
    }
    for (let seq = 1; seq <= few; seq++) {
      expect(service.outcomeOf({ client: c(1), seq })?.result.ok).toBe(true);
    }
  });

  test('a client that fills the table alone gets an error, and continues once it acknowledges', () => {
    const log = new Log();
    const errors = new Set<string>();
    for (let seq = 1; seq <= 2 * essaysKept; seq++) errors.add(log.execute(c(0), seq, essay));
    expect([...errors]).toEqual(['done', 'too-many-in-flight']);
    const next = 2 * essaysKept + 1;
    expect(log.execute(c(0), next, essay, next)).toBe('done');
  });

  test('after a reload a member is not blocked by its own old session', () => {
    const log = new Log();
    for (let seq = 1; seq <= essaysKept; seq++) log.execute(session(0, 1), seq, essay);
    expect(log.execute(session(0, 2), 1, essay)).toBe('done');
  });

  test('the number of results per client is limited, however small they are', () => {
    const log = new Log();
    for (let seq = 1; seq <= limits.resultsPerClientMax; seq++) log.execute(c(0), seq);
    const next = limits.resultsPerClientMax + 1;
    expect(log.execute(c(0), next)).toBe('too-many-in-flight');
    expect(log.execute(c(0), next, get, 2)).toBe('done');
  });
});

describe('sessions', () => {
  test('a client whose first commands were refused continues with the next', () => {
    const log = new Log();
    // It counted two refusals as answers.
    expect(log.execute(c(0), 3, put('x', '3'), 3)).toBe('done');
    expect(log.execute(c(0), 1, put('x', '1'))).toBe('forgotten');
    expect(log.service.store.entries()).toEqual([['x', '3']]);
  });

  test('a client can continue after any length of silence', () => {
    const log = new Log();
    log.execute(c(0), 1);
    for (let seq = 1; seq <= 100_000; seq++) log.execute(c(1), seq, get, seq);
    expect(log.execute(c(0), 2, get, 2)).toBe('done');
  });

  test('a member that opens many sessions displaces no others', () => {
    const log = new Log();
    log.execute(c(1), 1);
    for (let n = 1; n <= 2 * limits.clientSessionsMax; n++) {
      expect(log.execute(session(0, n), 1)).toBe('done');
    }
    expect(log.execute(c(1), 1)).toBe('done');
    expect(log.execute(c(2), 1)).toBe('done');
    expect(log.service.clients).toHaveLength(limits.clientSessionsMax);
  });

  test('[RS33] nothing of a closed session executes, not even new requests', () => {
    const log = new Log();
    log.execute(session(0, 1), 1, put('x', '1'));
    for (let n = 2; n <= limits.clientSessionsMax + 1; n++) log.execute(session(0, n), 1);
    for (const seq of [1, 2]) {
      expect(log.execute(session(0, 1), seq, put('x', '9'))).toBe('forgotten');
    }
    expect(log.service.store.entries()).toEqual([['x', '1']]);
  });
});

test('a replica that fetched the state drops the same results', () => {
  const one = new Log();
  const other = new Log();
  const clients = [session(2, 5), session(0, 1), session(1, 9), session(0, 3), session(2, 4)];
  const digests: [restarted: string, running: string][] = [];
  for (let round = 1; round <= essaysKept; round++) {
    for (const client of clients) {
      const ackedBelow = round % 7 === 0 ? round - 3 : 1;
      for (const log of [one, other]) log.execute(client, round, essay, ackedBelow);
    }
    if (round % 8 === 0) other.restart();
    if (round % 8 === 1) digests.push([other.service.digest(), one.service.digest()]);
  }
  for (const [restarted, running] of nonEmpty(digests)) expect(restarted).toBe(running);
  expect(one.service.outcomeOf({ client: session(0, 1), seq: 1 })?.result).toMatchObject({
    error: 'forgotten',
  });
});
