import type { Script } from '../../checking/schedule.ts';
export const bugScripts: Record<string, readonly Script[]> = {};
