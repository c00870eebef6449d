import { describe, expect, it } from 'vitest';
import { cutsInWords, linkMarks } from '#ui/cluster/stage/ring/links.ts';
import { faultOf, seatOf } from '../model/fixtures.ts';

const nameOf = (id: string) => ['Ana', 'Ben', 'Cleo'][parseInt(id, 16)] ?? '?';

describe('cut links', () => {
  it('are cut both ways when either end says both', () => {
    const seats = [seatOf(0), seatOf(1, { faults: [faultOf(0, { cut: 'both' })] })];
    expect(linkMarks(seats)).toMatchObject([{ cutAtoB: true, cutBtoA: true, disturbed: false }]);
  });

  it('keep their direction: what one does not send, the other does not hear', () => {
    const out = linkMarks([seatOf(0, { faults: [faultOf(1, { cut: 'out' })] }), seatOf(1)]);
    const heard = linkMarks([seatOf(0), seatOf(1, { faults: [faultOf(0, { cut: 'in' })] })]);
    expect(out).toEqual(heard);
    expect(out).toMatchObject([{ cutAtoB: true, cutBtoA: false }]);
  });

  it('are put into words, with an arrow if only one direction is cut', () => {
    const seats = [
      seatOf(0, { faults: [faultOf(1, { cut: 'both' })] }),
      seatOf(1),
      seatOf(2, { faults: [faultOf(0, { cut: 'out' })] }),
    ];
    expect(cutsInWords(linkMarks(seats), nameOf)).toBe('Cut: Ana – Ben and Cleo → Ana');
    expect(cutsInWords([], nameOf)).toBeNull();
  });

  it('are not confused with links that are only late or lossy', () => {
    const seats = [seatOf(0, { faults: [faultOf(1, { loss: 100 })] }), seatOf(1)];
    expect(linkMarks(seats)).toMatchObject([{ cutAtoB: false, cutBtoA: false, disturbed: true }]);
    expect(linkMarks([seatOf(0, { faults: [faultOf(1)] }), seatOf(1)])).toEqual([]);
  });
});
