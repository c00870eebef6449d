<script lang="ts">
  import Text from '#ui/base/translation/Text.svelte';
  import { honestClockSkew } from '#features/banks/device/phone.ts';
  import { describePhoneClock, type BankPhoneView } from './view.ts';

  /** Draws a phone's clock uncertainty interval as a band. The centre line marks the room's time. */
  interface Props {
    readonly phone: BankPhoneView;
    readonly onSkew: (skew: number) => void;
  }
  const { phone, onSkew }: Props = $props();

  const skews = [-3, -honestClockSkew, 0, honestClockSkew, 3];
  /** Half the width of the dial, in multiples of ε, the assumed bound on clock error. */
  const reach = 4;
  const { offsetMs, epsilonMs } = $derived(phone.clock);
  const middle = $derived(Math.max(1 - reach, Math.min(reach - 1, offsetMs / epsilonMs)));
  const sentence = $derived(describePhoneClock(phone.clock));
</script>

<div class="stack tight">
  <div class="dial" aria-hidden="true">
    <i style:left="{(50 * (middle - 1 + reach)) / reach}%" style:width="{100 / reach}%"></i>
  </div>
  <label class="small">
    Set your clock<input
      type="range"
      aria-valuetext={sentence}
      min="0"
      max={skews.length - 1}
      value={skews.indexOf(phone.skew)}
      oninput={({ currentTarget }) => onSkew(skews[currentTarget.valueAsNumber] ?? 0)}
    />
  </label>
  <p class="small soft"><Text value={sentence} /></p>
</div>

<style>
  .dial {
    position: relative;
    height: var(--s4);
    background: var(--sunken);
    border-radius: var(--radius);
  }

  .dial i {
    position: absolute;
    inset-block: 0;
    background: var(--ok-wash);
    border: 2px solid var(--ok);
    border-radius: var(--radius);
  }

  .dial::after {
    position: absolute;
    inset: -3px auto -3px calc(50% - 1px);
    width: 2px;
    content: '';
    background: var(--ink);
  }

  input {
    width: 100%;
  }
</style>
