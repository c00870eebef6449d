/** The SVG paths of a replica's symbols and badges. Each lies within 8 units of the origin. */
export const symbolPaths = {
  crashed: 'M-5-5 5 5M5-5-5 5',
  halted: 'M-5-6H3L6-3V6H-5ZM-2-6V-2H2V-6',
  removed: 'M-6 0H6',
  paused: 'M-3-5V5M3-5V5',
  frozen: 'M0-7V7M-6-3.5 6 3.5M6-3.5-6 3.5',
  starting: 'M-5 0A5 5 0 1 1 0 5M-8-1-5 2-2-1',
  wiped: 'M-6 0A6 6 0 1 0 6 0A6 6 0 1 0-6 0M-4.2-4.2 4.2 4.2',
  cut: 'M-2.5-5V5M2.5-5V5M-8 0H-2.5M2.5 0H8',
  warning: 'M0-6V1M0 5V5.1',
  compared: 'M-1.5-6A4.5 4.5 0 1 0-1.5 3A4.5 4.5 0 1 0-1.5-6M2 2 5.5 5.5',
  unequal: 'M-5.5-2.5H5.5M-5.5 2.5H5.5M3-6.5-3 6.5',
} as const;

export type SignSymbol = keyof typeof symbolPaths;
