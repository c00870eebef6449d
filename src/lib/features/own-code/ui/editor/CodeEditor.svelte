<script lang="ts">
  import { forEachDiagnostic, nextDiagnostic, setDiagnostics } from '@codemirror/lint';
  import { Compartment, EditorState, type Extension } from '@codemirror/state';
  import { EditorView, type ViewUpdate } from '@codemirror/view';
  import { untrack } from 'svelte';
  import Icon from '#ui/base/kit/graphics/Icon.svelte';
  import Text from '#ui/base/translation/Text.svelte';
  import { editingExtensions } from './editing-extensions.ts';
  import { editorTheme } from './theme.ts';
  import { lineMarksField, scrollToLine, showLineMarks } from './line-decorations.ts';
  import type { LineMark } from './line-mark.ts';
  import { TypeScriptWorkerClient, type TypeScriptWorkerState } from './types/worker-client.ts';
  import { typeScriptExtensions } from './types/editor-extensions.ts';

  /** An editor for one TypeScript file. It fills the height of its parent. */
  interface Props {
    /**
     * The text to show. Setting it from outside replaces the editor's text, clears the undo history, and scrolls to the
     * first changed line.
     */
    readonly source: string;
    readonly onChange: (source: string) => void;
    /** The editor's name for screen readers. */
    readonly label: string;
    /** The text of a `.d.ts` with all that the file may use. With `null`, TypeScript does not read the file. */
    readonly declarations: string | null;
    readonly marks?: readonly LineMark[];
    /** Called for Ctrl Enter, or Cmd Enter on a Mac. */
    readonly onRun?: () => void;
  }
  const { source, onChange, label, declarations, marks = [], onRun }: Props = $props();
  const id = $props.id();
  const modifier = /Mac|iPad|iPhone/.test(navigator.userAgent) ? 'Cmd' : 'Ctrl';

  const helpPlace = new Compartment();
  let view = $state.raw<EditorView | null>(null);
  let types = $state.raw<TypeScriptWorkerClient | null>(null);
  let typesState = $state<TypeScriptWorkerState>('loading');
  let isChecked = $state(false);
  let problems = $state.raw<{ line: number; message: string }[]>([]);
  const wantsTypes = $derived(declarations !== null);
  /** Counts the presses of *Try again*. */
  let attempts = $state(0);
  /** True from Ctrl Enter until the cursor moves. Only then may new marks scroll the editor while it has the focus. */
  let awaitsRun = false;

  const help = $derived<Extension>(
    types && typesState === 'ready' && declarations !== null
      ? typeScriptExtensions(types, declarations, () => (isChecked = true))
      : [],
  );

  function stateOf(doc: string): EditorState {
    const attributes = { 'aria-label': label, 'aria-describedby': `${id}-keys`, tabindex: '0' };
    const extensions = [
      editingExtensions(run),
      editorTheme,
      lineMarksField,
      helpPlace.of(help),
      EditorView.contentAttributes.of(attributes),
      EditorView.updateListener.of((update) => untrack(() => onUpdate(update))),
    ];
    return EditorState.create({ doc, extensions });
  }

  function run() {
    awaitsRun = true;
    onRun?.();
  }

  function onUpdate({ docChanged, selectionSet, state }: ViewUpdate) {
    if (docChanged || selectionSet) awaitsRun = false;
    if (docChanged) onChange(state.doc.toString());
    const found: typeof problems = [];
    forEachDiagnostic(state, ({ message }, from) => {
      found.push({ line: state.doc.lineAt(from).number, message: message.split('\n')[0] ?? '' });
    });
    problems = found;
  }

  function mount(parent: HTMLElement) {
    const created = untrack(() => new EditorView({ parent, state: stateOf(source) }));
    view = created;
    return () => created.destroy();
  }

  $effect(() => {
    if (!view || view.state.toText(source).eq(view.state.doc)) return;
    const oldLines = view.state.doc.toJSON();
    view.setState(untrack(() => stateOf(source)));
    const firstChangedIndex = view.state.doc.toJSON().findIndex((line, i) => line !== oldLines[i]);
    if (firstChangedIndex >= 0) scrollToLine(view, firstChangedIndex + 1);
    isChecked = false;
    problems = [];
  });

  $effect(() => {
    if (view) showLineMarks(view, marks, awaitsRun || !view.hasFocus);
  });

  $effect(() => {
    void attempts;
    if (!wantsTypes) return;
    const client = new TypeScriptWorkerClient((state) => (typesState = state));
    types = client;
    typesState = 'loading';
    return () => client.close();
  });

  $effect(() => {
    view?.dispatch(setDiagnostics(view.state, []));
    view?.dispatch({ effects: helpPlace.reconfigure(help) });
    isChecked = false;
  });

  function showProblem() {
    if (view && nextDiagnostic(view)) view.focus();
  }
</script>

<div class="editor">
  <div class="text" translate="no" {@attach mount}></div>
  <div class="foot row spread soft">
    {#if problems[0]}
      <button class="quiet tone-fail" type="button" onclick={showProblem}>
        <Icon name="warning" size={14} />
        <span class="ellipsis">
          <Text
            value="{problems.length > 1 ? `${problems.length} type errors. ` : ''}Line {problems[0]
              .line}:"
          />
          <span translate="no">{problems[0].message}</span>
        </span>
      </button>
    {:else if !wantsTypes}
      <p>Types are checked once you have run this file.</p>
    {:else if typesState === 'stopped'}
      <button class="quiet" type="button" onclick={() => attempts++}>
        The check of types has stopped. Try again
      </button>
    {:else}
      <p><Text value={isChecked ? 'No type errors' : 'Types are loading…'} /></p>
    {/if}
    <p id="{id}-keys" class="keys" hidden={problems.length > 0}>
      <Text value={`${onRun ? `${modifier} Enter runs it. ` : ''}Esc, then Tab leaves.`} />
    </p>
  </div>
</div>

<style>
  .editor {
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    height: 100%;
    background: var(--raised);
  }

  .text {
    /* CodeMirror's layers stay below the menus of the page. */
    isolation: isolate;
    min-height: 0;
    font-size: 13px;
  }

  .foot {
    min-height: 28px;
    padding-inline: var(--s3);
    font-size: var(--t-xs);
    border-top: 1px solid var(--line);
  }

  .text:focus-within + .foot {
    border-top-color: var(--ok);
    box-shadow: inset 0 1px var(--ok);
  }

  button {
    min-width: 0;
    min-height: 28px;
    padding: 0;
  }

  button :global(svg),
  .keys {
    flex: none;
  }

  @media (pointer: coarse) {
    button {
      min-height: var(--touch);
    }

    .keys {
      display: none;
    }
  }

  @media (--phone) {
    /* With a smaller font, an iPhone zooms in when the editor gets the focus. */
    .text {
      font-size: 16px;
    }

    .keys {
      display: none;
    }
  }
</style>
