/** How a feature draws a panel of its own in a scene. src/lib/features/README.md has the steps. */
import type { Component } from 'svelte';
import type { FeaturePanels } from '#runtime/hall/cluster-scene.ts';
import type { FittedSize } from '../sizes.ts';
import type { PanelContext } from './panel-sizes.ts';

export interface FeaturePanelUi<Panel> {
  /** The component that draws the panel. It must work without JavaScript, because saved files include its markup. */
  readonly Drawing: Component<{ panel: Panel; context: PanelContext }>;
  /** Returns the panel's size, in em. */
  sizeOf(panel: Panel, context: PanelContext): FittedSize;
  /** Describes the panel in sentences, for screen readers. */
  describe(panel: Panel): readonly string[];
}

/** The renderers of the features' panels, keyed by panel `type`. */
export type FeaturePanelUis = {
  readonly [Type in keyof FeaturePanels]?: FeaturePanelUi<FeaturePanels[Type]>;
};

/**
 * Looks up the renderer for a feature's panel type.
 * @throws if `uis` has none. Only a bug causes this, because the scene's schema rejects unknown panel types.
 */
export function featurePanelUiOf<Type extends keyof FeaturePanels>(
  { type }: { readonly type: Type },
  uis: FeaturePanelUis,
): FeaturePanelUi<FeaturePanels[Type]> {
  const ui = uis[type];
  if (!ui) throw new Error(`This scene got no UI for a panel of the type “${type}”.`);
  return ui;
}
