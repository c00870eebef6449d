/** What lessons say about real products. No test can tell whether it is true, only whether a reader can check it. */
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { listFolder } from '#cli/setup/files.mjs';
import { theDiskThatLiedLesson } from '#features/workshop/lessons/content/incidents/the-disk-that-lied.ts';
import { lessons } from '#features/workshop/lessons/content/index.ts';
import { emptyLessonProgress } from '#features/workshop/lessons/runner/lesson-runner.ts';
import type { Lesson } from '#features/workshop/lessons/lesson.ts';
import { realWorldCaseSchema } from '#features/workshop/lessons/real-world-case.ts';
import { SimulatedLesson } from '#features/workshop/ui/lessons/alone/simulated-lesson.ts';
import { publicLessonView } from '#features/workshop/ui/lessons/view.ts';
import { nonEmpty, present } from '../../../setup/present.ts';
import { playLessonUntil } from './play-lesson.ts';

const knownProducts =
  `Amazon Aptos Besu Bitcoin Cassandra Chubby CockroachDB CometBFT Consul Corda Diem DynamoDB etcd
  Ethereum Fabric FoundationDB GitHub Kafka Kubernetes MongoDB MySQL NATS PostgreSQL Redis Redpanda Riak Spanner
  TigerBeetle TiKV ZooKeeper`.split(/\s+/);

/** The products that a lesson names outside of its real case. A result is a function, so its code is searched. */
function productsNamedBy(lesson: Lesson): readonly string[] {
  const texts = JSON.stringify({ ...lesson, realCase: null }, (_, value: unknown) =>
    typeof value === 'function' ? String(value) : value,
  );
  return knownProducts.filter((product) => new RegExp(`\\b${product}\\b`).test(texts));
}

const filesFromPractice = ['practice', 'incidents'].flatMap((folder) =>
  listFolder(`src/lib/features/workshop/lessons/content/${folder}`),
);
const aboutProducts = lessons.filter(
  (lesson) =>
    lesson.realCase ||
    filesFromPractice.includes(`${lesson.id}.ts`) ||
    productsNamedBy(lesson).length > 0,
);

describe.each(nonEmpty(aboutProducts))('$title', (lesson) => {
  test('has a real case with sources, within the limits of the hall', () => {
    expect(v.safeParse(realWorldCaseSchema, lesson.realCase).issues).toBeUndefined();
  });

  test('gives each product that it names a version or a year, and a setting', () => {
    const { systems } = present(lesson.realCase);
    const isListed = (name: string) => systems.some(({ product }) => product.includes(name));
    expect(productsNamedBy(lesson).filter((name) => !isListed(name))).toEqual([]);
    expect(systems.filter(({ version, setting }) => !/\d/.test(version) || !setting)).toEqual([]);
  });
});

test('screens get the real case only at the verdict, since it gives the answer away', async () => {
  const simulation = await SimulatedLesson.open(theDiskThatLiedLesson, 1);
  const shown = () =>
    publicLessonView(theDiskThatLiedLesson, simulation.run, emptyLessonProgress, null).realCase;
  playLessonUntil(simulation, ({ phase }) => phase === 'result');
  expect(shown()).toBeUndefined();
  playLessonUntil(simulation, ({ phase }) => phase === 'verdict');
  expect(shown()).toEqual(theDiskThatLiedLesson.realCase);
});

test.each(['javascript:alert(1)', 'http://example.org', 'https://'])(
  'the hall refuses %s as a source',
  (href) => {
    const realCase = { ...theDiskThatLiedLesson.realCase, sources: [{ title: '', href }] };
    expect(v.is(realWorldCaseSchema, realCase)).toBe(false);
  },
);
