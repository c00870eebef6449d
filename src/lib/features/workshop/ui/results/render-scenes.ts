/** Renders scenes as static, self-contained HTML, together with the CSS rules that they need. */
import { flushSync, mount, unmount } from 'svelte';
import type { ClusterScene } from '#runtime/hall/cluster-scene.ts';
import SceneDrawing from '#ui/cluster/scene/Scene.svelte';
import { allFeaturePanelUis } from '#features/workshop/ui/lessons/panel-uis.ts';
import type { RenderedScenes } from './workshop-page.ts';

/** Pseudo-elements never match in a query, so the element that they belong to is matched instead. */
const pseudoElements = /::?(?:before|after)\b/g;

/** The page's CSS variables, and the rules that match something in `drawn`, scoped to `figure`. */
function stylesOf(rules: CSSRuleList, drawn: Element): string {
  const texts = [...rules].map((rule) => {
    if (rule instanceof CSSConditionRule) {
      const inner = stylesOf(rule.cssRules, drawn);
      return inner && `${rule.cssText.slice(0, rule.cssText.indexOf('{'))}{${inner}}`;
    }
    if (!(rule instanceof CSSStyleRule)) return '';
    const { selectorText, style, cssText } = rule;
    if (/^:root(?:,|$)/.test(selectorText)) {
      const variables = [...style].filter((name) => name.startsWith('--'));
      return `:root{${variables.map((name) => `${name}:${style.getPropertyValue(name) || ' '}`).join(';')}}`;
    }
    const selector = selectorText.replace(pseudoElements, ':where(*)');
    return drawn.querySelector(selector) ? `figure{${cssText}}` : '';
  });
  return texts.join('');
}

/**
 * Renders each scene to HTML, and collects the CSS that it needs.
 * @param scenes the scenes, with their mentions already replaced by names
 */
export function renderScenes(scenes: readonly ClusterScene[]): RenderedScenes {
  const drawn = document.createElement('div');
  const mounted = scenes.map((scene) => {
    const target = drawn.appendChild(document.createElement('figure'));
    return {
      scene,
      target,
      component: mount(SceneDrawing, { target, props: { scene, featureUis: allFeaturePanelUis } }),
    };
  });
  flushSync();
  const html = new Map(mounted.map(({ scene, target }) => [scene, target.outerHTML]));
  // Skip cross-origin style sheets, which a page may not read. A browser's translator adds such sheets.
  const sheets = [...document.styleSheets].filter(
    ({ href }) => !href || new URL(href).origin === location.origin,
  );
  const styles = sheets.map(({ cssRules }) => stylesOf(cssRules, drawn)).join('');
  for (const { component } of mounted) void unmount(component);
  return { html, styles };
}
