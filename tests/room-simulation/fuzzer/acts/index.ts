/** Every act of the fuzzer, by name. */
import { checkFaces } from '../face-check.ts';
import { checkForecasts } from '../forecast-check.ts';
import { checkHeadlines, hasUsedDesk } from '../headline-check.ts';
import type { FuzzAction } from './fuzz-action.ts';
import { activityFuzzActions } from './activities.ts';
import { controlFuzzActions } from './controls.ts';
import { demoFuzzActions } from './demo.ts';
import { demoGuestFuzzActions } from './demo-guests.ts';
import { deskFuzzActions } from './desk.ts';
import { deviceFuzzActions } from './devices.ts';
import { dockFuzzActions } from './dock.ts';
import { experimentFuzzActions } from './experiments.ts';
import { facilitatorFuzzActions } from './facilitator.ts';
import { groupFuzzActions } from './groups.ts';
import { rudeFuzzActions } from './rudeness.ts';
import { scriptFuzzActions } from './script.ts';

const drawn = {
  ...controlFuzzActions,
  ...deskFuzzActions,
  ...facilitatorFuzzActions,
  ...activityFuzzActions,
  ...groupFuzzActions,
  ...deviceFuzzActions,
  'read the headlines': {
    weight: 4,
    by: 'whoever',
    run: () => true,
    async check({ room, oracle }) {
      await checkHeadlines(room, oracle);
      await checkFaces(room);
      // A lesson's faults may be secret, and a liar's harm may not show.
      if (!oracle.isHarmed && !hasUsedDesk(room)) await checkForecasts(room, oracle);
    },
  } satisfies FuzzAction,
  ...scriptFuzzActions,
};

const all = {
  ...drawn,
  ...demoFuzzActions,
  ...dockFuzzActions,
  ...demoGuestFuzzActions,
  ...experimentFuzzActions,
  ...rudeFuzzActions,
};

export type FuzzActionName = keyof typeof all;
export const fuzzActions: Readonly<Record<FuzzActionName, FuzzAction>> = all;
/** Those that seeds draw in any room. */
export const fuzzActionNames = Object.keys(drawn) as FuzzActionName[];
export const groupActionNames = Object.keys(groupFuzzActions) as FuzzActionName[];
/** Those that only some rooms with groups have. */
export const experimentActionNames = Object.keys(experimentFuzzActions) as FuzzActionName[];
/** Those that only a rude room has. */
export const rudeActionNames = Object.keys(rudeFuzzActions) as FuzzActionName[];
/** Those that only a room with a script has. */
export const scriptActionNames = Object.keys(scriptFuzzActions) as FuzzActionName[];
