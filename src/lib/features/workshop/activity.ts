/**
 * The activity of lessons. It has messages but no config: lessons run while the room config names a presenter, a field
 * that the hall needs too.
 */
import type { Activity } from '#runtime/room/activity.ts';
import { lessonMessages, type LessonMessage } from './lessons/messages.ts';

export const lessonsActivity: Activity<never, LessonMessage> = {
  name: 'lessons',
  messages: lessonMessages,
};
