/** The pictures that a step of a lesson can put first. The last two need a printer, which draws them itself. */
export const stageFocuses = ['logs', 'decision', 'evidence', 'paper', 'sessions'] as const;
export type StageFocus = (typeof stageFocuses)[number];
