<script lang="ts">
  import Explained from '#ui/base/kit/glossary/Explained.svelte';
  import { captionOf } from '#ui/cluster/headline/headline.ts';
  import { withoutLiar } from '#ui/cluster/lies/told/drawn-lie.ts';
  import type { StagePicture } from '#ui/cluster/time/stage-history.ts';
  import Ring from './ring/Ring.svelte';

  /** The ring with a one-line caption below it, for screens without a headline, such as an agenda's scenario. */
  interface Props {
    readonly picture: Pick<StagePicture, 'header' | 'seats' | 'flights' | 'lie'>;
  }
  const { picture }: Props = $props();
</script>

<div class="captioned">
  <!-- A lie is drawn only with its proof. -->
  <Ring
    picture={{ ...picture, lie: picture.lie?.isProven ? picture.lie : withoutLiar(picture.lie) }}
  />
  <p class="caption number small soft">
    <Explained text={captionOf(picture)} />
  </p>
</div>

<style>
  .captioned {
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    height: 100%;
  }

  .caption {
    padding: 0 var(--s3) var(--s2);
  }
</style>
