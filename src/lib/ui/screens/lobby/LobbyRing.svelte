<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import { distinctInitialsOf } from '#ui/base/kit/text/names.ts';
  import { textWidthOf } from '#ui/base/kit/text/text-width.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import ReplicaSign from '#ui/cluster/signs/ReplicaSign.svelte';
  import { boxStyle, squareAround } from '#ui/cluster/stage/ring/geometry.ts';
  import { ringLayout, type RingPlace } from '#ui/cluster/stage/ring/layout.ts';
  import RingLabel from '#ui/cluster/stage/ring/RingLabel.svelte';
  import { fittingNameOf } from '#ui/cluster/stage/ring/seat-look.ts';
  import { linkKindOf, type LobbyPlace } from './lobby-places.ts';

  /** The seats of the first cluster, and the links between them. It fills its positioned parent. */
  const { places }: { readonly places: readonly LobbyPlace[] } = $props();
  /** The smallest font size, in px. */
  const em = 12;
  /** Links that are not up yet are drawn only up to this many seats. With more, they would hide the working links. */
  const plannedLinksSeatsMax = 8;
  let [width, height] = $state([0, 0]);

  const names = $derived(places.map(({ name }) => name));
  const initials = $derived(distinctInitialsOf(names));
  // `places` is rebuilt on every update. Deriving plain numbers first avoids recomputing the layout each time.
  const count = $derived(places.length);
  const nameWidth = $derived(Math.max(...names.map(textWidthOf)));
  const layout = $derived(
    width * height > 0 && ringLayout([count], { width, height, em, nameWidth }),
  );

  /** Builds one SVG path for all links of a kind, which is cheaper to update than up to 465 separate elements. */
  function pathOf(kind: ReturnType<typeof linkKindOf>, points: readonly RingPlace[]): string {
    const ends = places.map((place, i) => ({ place, ...(points[i] as RingPlace) }));
    return ends
      .flatMap((a, i) =>
        ends
          .slice(i + 1)
          .filter((b) => linkKindOf(a.place, b.place) === kind)
          .map((b) => `M${a.x} ${a.y}L${b.x} ${b.y}`),
      )
      .join('');
  }
</script>

<div class="ring" bind:clientWidth={width} bind:clientHeight={height}>
  {#if layout}
    {const { radius, fonts, panels } = $derived(layout)}
    {const points = $derived(panels.flatMap((panel) => panel.places))}
    <svg aria-hidden="true" class={{ many: count > plannedLinksSeatsMax }}>
      {#if count <= plannedLinksSeatsMax}<path class="planned" d={pathOf('planned', points)} />{/if}
      <path class="up" d={pathOf('up', points)} />
    </svg>
    <ul aria-label="Seats">
      {#each places as { key, member, kind, name, remark }, i (key)}
        {const point = $derived(points[i] as RingPlace)}
        {const { label } = $derived(point)}
        {const mine = $derived(member?.mine ?? false)}
        {const short = $derived(initials[i] as string)}
        {const isTaken = $derived(kind === 'person' || kind === 'bot')}
        <li>
          <span class="seat" style={boxStyle(squareAround(point, radius))} title={name}>
            <ReplicaSign
              radius="{radius}px"
              fill="var(--term-none)"
              state={isTaken ? undefined : 'down'}
              text={member && !label ? short : ''}
              isMine={mine}
            >
              {#if label || !member}
                <Icon name={kind === 'bot' || kind === 'free' ? 'bot' : 'person'} size={radius} />
              {/if}
            </ReplicaSign>
          </span>
          {#if label}
            <RingLabel
              box={label}
              {fonts}
              name={
                member
                  ? fittingNameOf(
                      { name, mine },
                      { names, initials: short },
                      label.width / fonts.name,
                    )
                  : name
              }
              isMine={mine}
              words={remark === '' ? [] : [{ text: remark, tone: 'plain' }]}
              crownHeight={0}
            />
          {/if}
          <span class="unseen">
            <Text value={[name, mine && 'you', remark].filter(Boolean).join(', ')} />
          </span>
        </li>
      {/each}
    </ul>
  {/if}
</div>

<style>
  .ring,
  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    overflow: clip;
  }

  .seat {
    position: absolute;
  }

  .planned {
    stroke: var(--line-strong);
    stroke-dasharray: 4 5;
    stroke-opacity: 0.5;
  }

  .up {
    stroke: var(--ok);
    stroke-width: 2;
  }

  .many .up {
    stroke-width: 1;
    stroke-opacity: 0.25;
  }
</style>
