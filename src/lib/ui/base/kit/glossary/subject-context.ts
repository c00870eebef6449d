/** A Svelte context that selects the glossary for a part of a screen, because a term can have several meanings. */
import { getContext, setContext } from 'svelte';
import type { GlossarySubject } from './glossary.ts';

const key = Symbol('subject');

export const setGlossarySubject = (subject: () => GlossarySubject): void =>
  void setContext(key, subject);

export const getGlossarySubject = (): (() => GlossarySubject) =>
  getContext(key) ?? (() => 'protocols');
