<script lang="ts">
  import { nameRuleText, parseName } from '#signaling/rules/names.ts';
  import Text from '#ui/base/translation/Text.svelte';
  import { lastUsedName, saveLastUsedName } from './last-used-name.ts';

  /** The one form that asks for a person's name. */
  interface Props {
    /** The HTML id of the input field. */
    readonly id: string;
    readonly button: string;
    readonly busy: boolean;
    /** Whether the form is the page's only content and takes the focus. Otherwise it is one row of a card. */
    readonly isPage?: boolean;
    readonly onName: (name: string) => void;
  }
  const { id, button, busy, isPage = false, onName }: Props = $props();

  /** The text in the name field. It starts as the last used name; afterwards, only the user changes it. */
  let typed = $state(lastUsedName());
  const name = $derived(parseName(typed));

  function onsubmit(event: SubmitEvent) {
    event.preventDefault();
    if (name === null) return;
    saveLastUsedName(name);
    onName(name);
  }
</script>

<form class={isPage ? 'stack' : 'row wrap'} {onsubmit}>
  <label class={{ unseen: !isPage }} for={id}>Your name</label>
  <!-- Focusing the field selects the remembered name, so that typing replaces it. -->
  <!-- svelte-ignore a11y_autofocus (see the prop) -->
  <input
    {id}
    bind:value={typed}
    {@attach (field) => field.setCustomValidity(typed !== '' && name === null ? nameRuleText : '')}
    onfocus={({ currentTarget: field }) => typed === lastUsedName() && field.select()}
    autocomplete="nickname"
    enterkeyhint="go"
    translate="no"
    placeholder={isPage ? undefined : 'Your name'}
    autofocus={isPage}
    required
  />
  <button class={{ primary: isPage }} disabled={busy}><Text value={button} /></button>
</form>

<style>
  .stack {
    grid-template-columns: minmax(0, 1fr);
  }

  input {
    scroll-margin-top: 40dvh;
  }

  /* A button that leaves less than this width goes to the next line. */
  .row input {
    flex-grow: 1;
    width: 7em;
  }
</style>
