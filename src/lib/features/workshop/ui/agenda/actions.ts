/** The actions that several pages of agendas share. */
import { goto } from '$app/navigation';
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
