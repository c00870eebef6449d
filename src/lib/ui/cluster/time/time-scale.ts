/** The part of a run that is drawn, in ms, and how wide, in px. */
export interface TimeScale {
  readonly from: number;
  readonly to: number;
  readonly width: number;
}

export const timeToX = ({ from, to, width }: TimeScale, time: number): number =>
  ((time - from) / (to - from)) * width;

export const xToTime = ({ from, to, width }: TimeScale, x: number): number =>
  from + (x / width) * (to - from);
