import { activities } from '#app/room/activities.ts';
import { MessageTable } from '#runtime/room/guard/message-table.ts';

/** The table of a real room. So the tests of the guard cover the rows of every activity. */
export const appMessageTable = new MessageTable(activities);
