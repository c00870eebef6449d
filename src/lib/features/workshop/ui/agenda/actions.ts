/** What the pages of agendas do alike. */
import { goto } from '$app/navigation';
import { download } from '#ui/base/kit/download.ts';
import {
  addAgenda,
  setReadyAgenda,
  type OpenedAgenda,
} from '#features/workshop/ui/lessons/agendas/kept-agendas.ts';

/** Leads to the page *Rooms*. The room that this tab starts there has the agenda ready. */
export function startRoomWith({ agenda, isForeign }: OpenedAgenda): void {
  setReadyAgenda({ agenda, isForeign });
  void goto('#/rooms?agenda');
}

export const editCopy = (opened: OpenedAgenda): void => void goto(addAgenda(opened));

/** Saves `file` under the letters and digits of `title`, in whatever script. */
export function saveAs(file: Blob, title: string, ending: string): void {
  const words = title.match(/[\p{L}\p{M}\p{N}]+/gu) ?? ['synod'];
  download(file, `${Array.from(words.join('-')).slice(0, 50).join('')}.${ending}`);
}
