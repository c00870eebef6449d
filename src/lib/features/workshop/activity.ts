/**
 * Defines lessons as a room activity. It has no config of its own: lessons run while the room config names a presenter.
 * That field is in the room config because the hall reads it too.
 */
import type { Activity } from '#runtime/room/activity.ts';
import { lessonMessages, type LessonMessage } from './lessons/messages.ts';

export const lessonsActivity: Activity<never, LessonMessage> = {
  name: 'lessons',
  messages: lessonMessages,
};
