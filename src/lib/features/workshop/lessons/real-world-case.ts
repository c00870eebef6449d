/** The real incident or system that a lesson models. It has a schema, because the presenter sends it to the hall. */
import * as v from 'valibot';
import { textSchema, type DeepReadonly } from '#protocols/shared/contract/display/summary.ts';

const realSystemSchema = v.strictObject({
  /** The product's name, which is not translated: `MongoDB`, `MySQL at GitHub`. */
  product: textSchema(40),
  /** The product version or the year that the sources describe: `5.0`, `2018`. */
  version: textSchema(20),
  /** The setting or the choice that changes the outcome, and how, in one or two sentences. */
  setting: textSchema(200),
});

const sourceSchema = v.strictObject({
  title: textSchema(100),
  /** The source's URL. Screens show its host name beside the title. */
  href: v.pipe(textSchema(200), v.startsWith('https://'), v.url()),
});

export const realWorldCaseSchema = v.strictObject({
  /** What happened, to whom and when: in our own words, and only what the sources say. */
  text: textSchema(400),
  /** Each product that the lesson names. */
  systems: v.pipe(v.array(realSystemSchema), v.minLength(1), v.maxLength(3)),
  /** How the lesson's model differs from the real case. */
  model: textSchema(400),
  sources: v.pipe(v.array(sourceSchema), v.minLength(1), v.maxLength(4)),
});
export type RealWorldCase = DeepReadonly<v.InferOutput<typeof realWorldCaseSchema>>;
