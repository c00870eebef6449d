import { banksPanelUi } from '#features/banks/ui/panel-ui.ts';
import { paperPanelUi } from '#features/printer/ui/panel-ui.ts';
import type { FeaturePanelUis } from '#ui/cluster/scene/panels/feature-panels.ts';

/** A lesson or the hall may get a scene with the panel of any feature. */
export const allFeaturePanelUis: Required<FeaturePanelUis> = {
  paper: paperPanelUi,
  banks: banksPanelUi,
};
