<!-- @component A field for the word that replaces one request. -->
<script lang="ts">
  import { lieWordCharactersMax } from '#protocols/shared/checking/behaviour.ts';
  import type { FieldPath } from '#protocols/shared/checking/desk-act.ts';
  import type { Change } from '#runtime/desk/edit.ts';

  interface Props {
    readonly label: string;
    readonly path: FieldPath;
    readonly change: Change | undefined;
    readonly onChange: (path: FieldPath, change: Change | null) => void;
  }
  const { label, path, change, onChange }: Props = $props();
</script>

<input
  aria-label={label}
  placeholder="new word"
  maxlength={lieWordCharactersMax}
  autocomplete="off"
  autocapitalize="off"
  spellcheck="false"
  class={{ changed: change?.type === 'word' }}
  value={change?.type === 'word' ? change.value : ''}
  oninput={({ currentTarget: { value } }) =>
    onChange(path, value.trim() === '' ? null : { type: 'word', path, value })
  }
/>
