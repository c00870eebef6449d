/** Draws a component with the view of a simulated screen, for words that only the component has. */
import type { Component } from 'svelte';
import { render } from 'svelte/server';
import type { ProtocolDetailProps } from '#ui/cluster/protocols/protocol-ui.ts';
import { present } from '../../../setup/present.ts';
import ExplainedStub from '../../../ui/base/kit/ExplainedStub.svelte';
import type { Person } from '../../person.ts';
import { viewOf } from './screen.ts';

/** The text of a component. The label of an element, or else a button's tooltip, stands before its text, in brackets. */
export function renderToText<Props extends object>(
  component: Component<Props>,
  props: Props,
): string {
  return render(component as Component<object>, { props })
    .body.replace(/<!--.*?-->/g, '')
    .replace(/<[^>]*aria-label="([^"]*)"[^>]*>/g, ' [$1] ')
    .replace(/<button[^>]* title="([^"]*)"[^>]*>/g, ' [$1] ')
    .replace(/<\/?(span|strong|bdi|b|i)\b[^>]*>/g, '')
    .replace(/<[^>]*>/g, ' ')
    .replace(/\s+/g, ' ');
}

/** The text of a protocol's own picture on the screen of `viewer`. */
export function protocolDetailTextOn(
  viewer: Person,
  picture: Component<ProtocolDetailProps>,
): string {
  const { seats, header } = viewOf(viewer);
  const time = present(viewer.screen).timeTravel;
  return renderToText(picture, {
    seats,
    switches: header.switches,
    time,
    Explained: ExplainedStub,
  });
}
