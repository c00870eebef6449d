/** Says what a part of a screen is about, so that a word with several meanings gets the right explanation. */
import { getContext, setContext } from 'svelte';
import type { GlossarySubject } from './glossary.ts';

const key = Symbol('subject');

export const setGlossarySubject = (subject: () => GlossarySubject): void =>
  void setContext(key, subject);

export const getGlossarySubject = (): (() => GlossarySubject) =>
  getContext(key) ?? (() => 'protocols');
