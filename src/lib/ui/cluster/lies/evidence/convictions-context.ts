/** A Svelte context with the convictions that the stage shows. */
import { getContext, setContext } from 'svelte';
import type { ConvictionView } from '#ui/cluster/model/events/evidence-views.ts';

type ConvictionsGetter = () => readonly ConvictionView[];

const key = Symbol('convictions');

export const setConvictions = (current: ConvictionsGetter): void => void setContext(key, current);

export const getConvictions = (): ConvictionsGetter => getContext(key) ?? (() => []);
