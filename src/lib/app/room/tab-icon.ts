/** Draws a replica as a favicon, with the same symbols as the ring. It must be legible at 16 pixels. */
import type { SeatView } from '#runtime/cluster/seat-view.ts';

export interface ReplicaSigns {
  readonly leads: boolean;
  readonly liar: SeatView['liar'];
  /** A fault symbol, drawn instead of the leader's crown. `faulty`: a faulty clock or disk. */
  readonly mark: keyof typeof markPaths | null;
}

/** Fixed colours, since a favicon cannot read CSS variables. They are visible on light and dark tab bars. */
const colours = { ink: '#131e27', running: '#66c2a5', down: '#c3ccd2', lie: '#e0459b' };

/** The SVG path of each fault symbol, on a 32 by 32 grid. */
const markPaths = {
  crashed: 'M11 11l10 10M21 11 11 21',
  paused: 'M12.5 11v10M19.5 11v10',
  cut: 'M19 6l-6 7 6 6-6 7',
  convicted: 'M11 13.5h10M11 18.5h10M18.5 10l-5 12',
  faulty: 'M16 9v8M16 22.5v.01',
};
const crownPath = 'M9.5 21 8 12l5 3 3-6 3 6 5-3-1.5 9z';

/** Draws the favicon for a replica's state, and returns it as an SVG `data:` URL. */
export function tabIconOf({ leads, liar, mark }: ReplicaSigns): string {
  const fill = mark === 'crashed' || mark === 'paused' ? colours.down : colours.running;
  const dashes = liar === 'declared' ? 'stroke-dasharray="7 4"' : '';
  const parts = [
    `<circle cx="16" cy="16" r="${liar ? 11 : 14}" fill="${fill}" stroke="${colours.ink}"/>`,
    liar &&
      `<circle cx="16" cy="16" r="14" fill="none" stroke="${colours.lie}" stroke-width="4" ${dashes}/>`,
    mark &&
      `<path d="${markPaths[mark]}" fill="none" stroke="${colours.ink}" stroke-width="3" stroke-linecap="round"/>`,
    leads && !mark && `<path d="${crownPath}" fill="${colours.ink}"/>`,
  ];
  const content = parts.filter(Boolean).join('');
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 32 32">${content}</svg>`;
  return `data:image/svg+xml,${encodeURIComponent(svg)}`;
}
