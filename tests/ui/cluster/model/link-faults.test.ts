import { describe, expect, it } from 'vitest';
import { describeCutLinks, faultyLinksOf } from '#ui/cluster/model/link-faults.ts';
import { linkFaultFixture, seatFixture } from './fixtures.ts';

const nameOf = (id: string) => ['Ana', 'Ben', 'Cleo'][parseInt(id, 16)] ?? '?';

describe('cut links', () => {
  it('are cut both ways when either end says both', () => {
    const seats = [
      seatFixture(0),
      seatFixture(1, { faults: [linkFaultFixture(0, { cut: 'both' })] }),
    ];
    expect(faultyLinksOf(seats)).toMatchObject([
      { cutAtoB: true, cutBtoA: true, disturbed: false },
    ]);
  });

  it('keep their direction: what one does not send, the other does not hear', () => {
    const out = faultyLinksOf([
      seatFixture(0, { faults: [linkFaultFixture(1, { cut: 'out' })] }),
      seatFixture(1),
    ]);
    const heard = faultyLinksOf([
      seatFixture(0),
      seatFixture(1, { faults: [linkFaultFixture(0, { cut: 'in' })] }),
    ]);
    expect(out).toEqual(heard);
    expect(out).toMatchObject([{ cutAtoB: true, cutBtoA: false }]);
  });

  it('are put into words, with an arrow if only one direction is cut', () => {
    const seats = [
      seatFixture(0, { faults: [linkFaultFixture(1, { cut: 'both' })] }),
      seatFixture(1),
      seatFixture(2, { faults: [linkFaultFixture(0, { cut: 'out' })] }),
    ];
    expect(describeCutLinks(faultyLinksOf(seats), nameOf)).toBe('Cut: Ana – Ben and Cleo → Ana');
    expect(describeCutLinks([], nameOf)).toBeNull();
  });

  it('are not confused with links that are only late or lossy', () => {
    const seats = [
      seatFixture(0, { faults: [linkFaultFixture(1, { loss: 100 })] }),
      seatFixture(1),
    ];
    expect(faultyLinksOf(seats)).toMatchObject([
      { cutAtoB: false, cutBtoA: false, disturbed: true },
    ]);
    expect(
      faultyLinksOf([seatFixture(0, { faults: [linkFaultFixture(1)] }), seatFixture(1)]),
    ).toEqual([]);
  });
});
