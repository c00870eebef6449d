/** Lessons as an activity: only messages. They run while the room config names a presenter: the hall needs that too. */
import type { Activity } from '#runtime/room/activity.ts';
import { lessonMessages, type LessonMessage } from './lessons/messages.ts';

export const lessonsActivity: Activity<never, LessonMessage> = {
  name: 'lessons',
  messages: lessonMessages,
};
