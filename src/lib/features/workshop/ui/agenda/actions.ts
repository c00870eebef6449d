/** The actions that several pages of agendas share. */
import { goto } from '$app/navigation';
import { downloadFile } from '#ui/base/kit/download.ts';
import {
  addAgenda,
  setPendingAgenda,
  type OpenedAgenda,
} from '#features/workshop/ui/lessons/agendas/stored-agendas.ts';

/** Opens the page *Rooms*, and keeps the agenda for the room that this tab starts there. */
export function startRoomWithAgenda({ agenda, isForeign }: OpenedAgenda): void {
  setPendingAgenda({ agenda, isForeign });
  void goto('#/rooms?agenda');
}

export const editAgendaCopy = (opened: OpenedAgenda): void => void goto(addAgenda(opened));

/** Downloads `file` with a name made from the letters and digits of `title`, in any alphabet. */
export function downloadWithTitle(file: Blob, title: string, ending: string): void {
  const words = title.match(/[\p{L}\p{M}\p{N}]+/gu) ?? ['synod'];
  downloadFile(file, `${Array.from(words.join('-')).slice(0, 50).join('')}.${ending}`);
}
