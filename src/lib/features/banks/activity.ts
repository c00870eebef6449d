/** The part of two banks in the big room's config, and their messages. ui/activity.ts has their screens. */
import type { Activity } from '#runtime/room/activity.ts';
import {
  bankingMessages,
  banksConfigSchema,
  type BankingMessage,
  type BanksConfig,
} from './device/messages.ts';

export const banksActivity: Activity<BanksConfig, BankingMessage> = {
  name: 'banks',
  scope: 'groups',
  config: banksConfigSchema,
  messages: bankingMessages,
};
