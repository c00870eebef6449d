/** The part of two banks in the big room's config, and their messages. ui/activity.ts has their screens. */
import type { Activity } from '#runtime/room/activity.ts';
import {
  bankingMessages,
  banksOrderSchema,
  type BankingMessage,
  type BanksOrder,
} from './device/messages.ts';

export const banksActivity: Activity<BanksOrder, BankingMessage> = {
  name: 'banks',
  scope: 'groups',
  config: banksOrderSchema,
  messages: bankingMessages,
};
