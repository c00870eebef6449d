<script lang="ts">
  import type { Snippet } from 'svelte';
  import { protocolNamed } from '#protocols/registry.ts';
  import { lieDeclarations } from '#runtime/lie/declarations.ts';
  import CodeEditor from '#features/own-code/ui/editor/CodeEditor.svelte';
  import type { CodeDraft } from '#features/own-code/ui/editor/draft.svelte.ts';
  import DraftNotices from '#features/own-code/ui/editor/DraftNotices.svelte';
  import type { LineMark } from '#features/own-code/ui/editor/line-mark.ts';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Menu from '#ui/base/kit/overlays/Menu.svelte';
  import Sheet from '#ui/base/kit/overlays/Sheet.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { lieExamples } from '#runtime/lie/examples.ts';
  import LieFileMenu from './LieFileMenu.svelte';
  import type { LieTrialCluster } from './trial-types.ts';

  /** The lie editor with its toolbar: example lies, the message types, and the *File* menu. */
  interface Props {
    readonly draft: CodeDraft;
    readonly cluster: LieTrialCluster;
    /** The protocol's name or the challenge's id that goes into a link to this lie. */
    readonly subject: string;
    readonly marks: readonly LineMark[];
    readonly onRun: () => void;
    /** The buttons below the text. */
    readonly children: Snippet;
  }
  const { draft, cluster, subject, marks, onRun, children }: Props = $props();
  const name = $derived(cluster.protocol);
  const { title, message } = $derived(protocolNamed(name));
  const declarations = $derived(lieDeclarations(message));
  let showsTypes = $state(false);

  function begin(source: string) {
    draft.replace(source, 'own');
    onRun();
  }
</script>

<section class="surface" aria-label="Your lie">
  <header class="row tight">
    <h2 translate="no">lie.ts</h2>
    <Menu label="Examples" icon="mask">
      {#each lieExamples(protocolNamed(name)) as example (example.title)}
        <button type="button" onclick={() => begin(example.source)}>
          <Text value={example.title} />
        </button>
      {/each}
    </Menu>
    <button class="tool" type="button" onclick={() => (showsTypes = true)}>
      <Icon name="book" />Messages
    </button>
    <LieFileMenu {draft} {declarations} about={{ subject, liars: [...cluster.liars] }} />
  </header>
  <DraftNotices {draft} />
  <div class="text">
    <CodeEditor
      source={draft.source}
      onChange={(source) => draft.edit(source)}
      label="lie.ts"
      declarations={draft.isForeign ? null : declarations}
      {marks}
      {onRun}
    />
  </div>
  <div class="foot stack tight">{@render children()}</div>
</section>

{#if showsTypes}
  <Sheet title="Helpers, and the messages of {title}" wide onClose={() => (showsTypes = false)}>
    <pre class="mono small" translate="no">{declarations}</pre>
  </Sheet>
{/if}

<style>
  section {
    display: flex;
    flex-direction: column;
    min-height: 0;
  }

  header {
    padding: 0 var(--s1) 0 var(--s3);
    border-bottom: 1px solid var(--line);
  }

  h2 {
    flex: 1;
    font-size: var(--t-m);
  }

  .text {
    flex: 1 1 280px;
    min-height: 120px;
  }

  .foot {
    padding: var(--s2) var(--s3);
    border-top: 1px solid var(--line);
  }

  pre {
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
