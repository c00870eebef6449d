/** The printer's part of the room config, and its messages. ui/activity.ts has its screens. */
import type { Activity } from '#runtime/room/activity.ts';
import {
  printerOrderSchema,
  printingMessages,
  type PrinterOrder,
  type PrintingMessage,
} from './device/messages.ts';

export const printerActivity: Activity<PrinterOrder, PrintingMessage> = {
  name: 'printer',
  scope: 'room',
  config: printerOrderSchema,
  messages: printingMessages,
};
