/** *Add your phone*. Only the seeds of demos draw these acts. The guests then act like everybody else. */
import { addsPhones } from '#ui/screens/room/guests/guest-view.ts';
import { fuzzPeopleMax, randomDeviceTraits } from './devices.ts';
import { facilitatorFuzzAction, type FuzzAction, withRandomItem } from './fuzz-action.ts';

export const demoGuestFuzzActions = {
  /** The sheet opens, and one or two people scan its code. */
  'add a phone': facilitatorFuzzAction(0, ({ room, screen, view, random }) => {
    const count = random.between(1, 2);
    if (!addsPhones(view.header) || room.people.length + count > fuzzPeopleMax) return false;
    for (let i = 0; i < count; i++) room.invite(randomDeviceTraits(random));
    return screen.facilitatorActions.seatNewcomers();
  }),
  'seat a further guest': facilitatorFuzzAction(0, ({ screen, view, random }) => {
    const waiting = view.guests.filter(({ state }) => state === 'needs a press');
    return withRandomItem(random, waiting, ({ id }) => screen.facilitatorActions.seatGuest(id));
  }),
} satisfies Record<string, FuzzAction>;
