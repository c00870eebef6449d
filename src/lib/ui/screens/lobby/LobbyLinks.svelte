<script lang="ts">
  import { graphemesOf } from '#signaling/rules/names.ts';
  import type { LobbyMember } from '#ui/cluster/model/members.ts';
  import {
    memberPairs,
    describeMemberPairs,
    describeReachability,
    type MemberPair,
  } from './member-pairs.ts';
  import { initialsOf } from '#ui/base/kit/text/names.ts';
  import Text from '#ui/base/translation/Text.svelte';

  /** Who is connected with whom, as a small ring and in words. */
  interface Props {
    readonly members: readonly LobbyMember[];
    /** Whether there are too many members to link every pair. */
    readonly relayed: boolean;
  }
  const { members, relayed }: Props = $props();

  const size = 240;
  const radius = 84;
  /** With more members, their names would overlap. */
  const namedMax = 8;
  const pairs = $derived(memberPairs(members));
  const node = $derived(Math.max(6, Math.min(19, 230 / Math.max(1, members.length))));
  const places = $derived(
    new Map(
      members.map((member, i) => {
        const angle = -Math.PI / 2 + (2 * Math.PI * i) / members.length;
        const reach = members.length === 1 ? 0 : radius;
        const x = size / 2 + reach * Math.cos(angle);
        return [member.id, { x, y: size / 2 + reach * Math.sin(angle) }] as const;
      }),
    ),
  );
  /** All links of one kind are a single path. 465 separate elements would each be compared at every update. */
  const lines = $derived(
    (['both', 'one'] as const).map((kind) => ({ kind, d: pairs.map(lineOf(kind)).join('') })),
  );
  const summary = $derived(relayed ? describeReachability(members) : describeMemberPairs(pairs));
  const whole = $derived(pairs.length > 0 && pairs.every((pair) => pair.linked === 'both'));

  function lineOf(kind: MemberPair['linked']): (pair: MemberPair) => string {
    return ({ a, b, linked }) => {
      const from = places.get(a.id);
      const to = places.get(b.id);
      return from && to && linked === kind ? `M${from.x} ${from.y}L${to.x} ${to.y}` : '';
    };
  }
</script>

<figure class="stack">
  <svg viewBox="0 0 {size} {size}" aria-hidden="true">
    {#each lines as { kind, d } (kind)}<path class={kind} {d} />{/each}
    {#each members as member (member.id)}
      {@const at = places.get(member.id)}
      {#if at}
        <circle
          class:screen={!member.wantsSeat}
          class:mine={member.mine}
          cx={at.x}
          cy={at.y}
          r={node}
        />
        {#if node > 10}
          <text translate="no" class:mine={member.mine} x={at.x} y={at.y} font-size={node * 0.8}>
            {initialsOf(member.name)}
          </text>
        {/if}
        {#if members.length <= namedMax}
          <text
            translate="no"
            class="name"
            x={at.x}
            y={at.y + (at.y < size / 2 - 1 ? -1 : 1) * (node + 10)}
          >
            {member.mine
              ? 'you'
              : graphemesOf(member.name.split(' ')[0] ?? '')
                  .slice(0, 10)
                  .join('')}
          </text>
        {/if}
      {/if}
    {/each}
  </svg>
  <figcaption class="small" class:tone-ok={whole}>
    <span role="status"><Text value={summary} /></span>
  </figcaption>
</figure>

<style>
  figure {
    justify-items: center;
    text-align: center;
  }

  svg {
    width: min(100%, 280px);
    overflow: visible;
  }

  path {
    stroke: var(--ok);
    stroke-width: 1.5;
    stroke-opacity: 0.65;
  }

  path.one {
    stroke: var(--unknown);
    stroke-dasharray: 3 4;
  }

  circle {
    fill: var(--raised);
    stroke: var(--ink);
    stroke-width: 1.5;
  }

  circle.screen {
    stroke-dasharray: 3 3;
  }

  circle.mine {
    fill: var(--ink);
  }

  text {
    fill: var(--ink);
    font-weight: var(--semibold);
    text-anchor: middle;
    dominant-baseline: central;
  }

  .name {
    font-size: 11px;
  }

  text.mine {
    fill: var(--surface);
  }
</style>
