import type { PrinterController } from '#features/printer/ui/controller.ts';
import { present } from '../../../setup/present.ts';
import type { Person } from '../../person.ts';

export const printerControllerOf = ({ screen }: Person): PrinterController =>
  present(screen).activities.printer;
