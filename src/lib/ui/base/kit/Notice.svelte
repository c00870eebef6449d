<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import {
    noticeTexts,
    type NoticeChoiceId,
    type NoticeKind,
    type SeatOfferView,
  } from './text/notices.ts';
  import { formatLastSeen } from './text/amounts.ts';

  /** A full-page notice that tells the user what happened, and offers buttons for what to do next. */
  interface Props {
    readonly kind: NoticeKind;
    /** Details for this case, shown below the usual text. */
    readonly detail?: string;
    /** Seats to come back to, for `seatOffers`, `lostStorage` and `duplicatedTab`. */
    readonly offers?: readonly SeatOfferView[];
    readonly onChoose: (choice: NoticeChoiceId) => void;
    readonly onResume?: ((offer: SeatOfferView['id']) => void) | undefined;
    readonly busy?: boolean;
  }
  const { kind, detail = '', offers = [], onChoose, onResume, busy = false }: Props = $props();
  const notice = $derived(noticeTexts[kind]);
  /** A guest who waits for admission gets no primary button, and a bold detail that they may have to read aloud. */
  const isWaiting = $derived(kind === 'waiting');
  const openedAt = Date.now();
</script>

<div>
  <h1><Text value={notice.title} /></h1>
  <p class="text"><Text value={notice.text} /></p>
  {#if isWaiting}
    <p class="text" role="status">
      <strong><Text value={detail} /></strong>
    </p>
  {:else if detail !== ''}
    <p class="detail soft small"><Text value={detail} /></p>
  {/if}

  <ul class="stack loose">
    {#if onResume}
      {#each offers as offer (offer.id)}
        <li class="stack tight">
          <button class="primary" type="button" disabled={busy} onclick={() => onResume(offer.id)}>
            <span><Text value="Come back as" /> <span translate="no">{offer.name}</span></span>
          </button>
          <p class="small soft">
            <Text value="Room" /> <span translate="no">{offer.code}</span><Text
              value=", last used {formatLastSeen(offer.lastSeen, openedAt)}."
            />
          </p>
        </li>
      {/each}
    {/if}
    {#each notice.choices as choice, i (choice.id)}
      <li class="stack tight">
        <button
          class={{ primary: i === 0 && offers.length === 0 && !isWaiting }}
          type="button"
          disabled={busy}
          onclick={() => (choice.id === 'reload' ? location.reload() : onChoose(choice.id))}
        >
          <Text value={choice.label} />
        </button>
        {#if choice.note !== ''}
          <p class="small soft"><Text value={choice.note} /></p>
        {/if}
      </li>
    {/each}
  </ul>
</div>

<style>
  div {
    display: grid;
    gap: var(--s4);
    max-width: 35rem;
    margin: 4dvh auto 0;
  }

  h1 {
    font-size: clamp(1.6rem, 1.2rem + 2vw, var(--t-2xl));
  }

  .text {
    font-size: var(--t-l);
    text-wrap: pretty;
  }

  .detail {
    padding-left: var(--s3);
    border-left: 2px solid var(--line-strong);
  }

  li button {
    min-height: 52px;
  }
</style>
