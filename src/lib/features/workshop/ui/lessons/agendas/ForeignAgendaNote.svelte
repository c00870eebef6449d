<script lang="ts">
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
</script>

<p class="row small wash-unknown">
  <Icon name="person" size={16} />
  <Text
    value="This agenda comes from a link or a file. Somebody else wrote its title, questions and
    sentences, not Synod."
  />
</p>

<style>
  p {
    padding: var(--s2) var(--s3);
    border-radius: var(--radius);
  }
</style>
