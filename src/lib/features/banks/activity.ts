/** The activity of the two banks, which only declares their messages. It runs while a lesson's cluster has banks. */
import type { Activity } from '#runtime/room/activity.ts';
import { bankingMessages, type BankingMessage } from './device/messages.ts';

export const banksActivity: Activity<never, BankingMessage> = {
  name: 'banks',
  messages: bankingMessages,
};
