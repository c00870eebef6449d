/** HotStuff's three variants with their cores, as a replica's worker loads them. */
import type { Protocol } from '#protocols/shared/contract/protocol.ts';
import * as basicRules from './basic.ts';
import * as chainedRules from './chained.ts';
import type { HotStuffNote } from './events.ts';
import { executedAbove } from './execution.ts';
import * as jolteonRules from './jolteon.ts';
import type { HotStuffMessage } from './messages.ts';
import { relevanceOf } from './ordering.ts';
import {
  basicHotStuffOutline,
  hotStuffOutline,
  type HotStuffOutline,
  jolteonOutline,
} from './outline.ts';
import { createReplica } from './replica.ts';
import type { Rules } from './rules.ts';
import type { HotStuffState } from './state.ts';

export type HotStuffProtocol = Protocol<HotStuffMessage, HotStuffState, HotStuffNote>;

const withCore = (outline: HotStuffOutline, rules: Rules): HotStuffProtocol => ({
  ...outline,
  create: (context) => createReplica(context, rules),
  relevanceOf,
  executedAbove,
});

export const hotStuff = withCore(hotStuffOutline, chainedRules);
export const basicHotStuff = withCore(basicHotStuffOutline, basicRules);
export const jolteon = withCore(jolteonOutline, jolteonRules);
