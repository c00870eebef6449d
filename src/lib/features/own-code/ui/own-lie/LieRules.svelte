<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';

  /** What a lie can and cannot do. */
  const { isSigned }: { readonly isSigned: boolean } = $props();
  const rules = $derived([
    {
      can: true,
      text: 'You can change a message, leave it out, or send up to eight in its place.',
    },
    isSigned
      ? { can: true, text: 'You can tell each receiver something else. Your key signs it.' }
      : { can: true, text: 'You can tell each receiver something else. Nothing is signed.' },
    isSigned
      ? { can: false, text: 'You cannot sign for another replica, or invent a client’s command.' }
      : { can: false, text: 'You cannot use another’s name: the link shows who sends.' },
  ]);
</script>

<ul class="stack tight small">
  {#each rules as { can, text } (text)}
    <li class="row">
      <span class={can ? 'tone-ok' : 'tone-fail'}>
        <Icon name={can ? 'check' : 'close'} size={14} />
      </span>
      <Text value={text} />
    </li>
  {/each}
</ul>
