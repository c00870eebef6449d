import { banksPanelUi } from '#features/banks/ui/panel-ui.ts';
import { paperPanelUi } from '#features/printer/ui/panel-ui.ts';
import type { FeaturePanelUis } from '#ui/cluster/scene/panels/feature-panels.ts';

/** The renderers for the panels of all features, because a scene in a lesson or the hall may contain any of them. */
export const allFeaturePanelUis: Required<FeaturePanelUis> = {
  paper: paperPanelUi,
  banks: banksPanelUi,
};
