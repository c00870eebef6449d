/** How the editor behaves: its language, its keys, and its help with brackets and indentation. */
import {
  acceptCompletion,
  autocompletion,
  closeBrackets,
  closeBracketsKeymap,
} from '@codemirror/autocomplete';
import {
  defaultKeymap,
  history,
  historyKeymap,
  indentLess,
  indentMore,
} from '@codemirror/commands';
import { typescriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput } from '@codemirror/language';
import { nextDiagnostic } from '@codemirror/lint';
import { search, searchKeymap } from '@codemirror/search';
import type { Extension } from '@codemirror/state';
import {
  drawSelection,
  EditorView,
  highlightSpecialChars,
  keymap,
  lineNumbers,
} from '@codemirror/view';

/** Tab indents only after a click or an edit, and until Esc. So the editor never traps a user who tabs through the page. */
function tabKey(): Extension {
  let isWriting = false;
  return [
    EditorView.domEventObservers({
      pointerdown: () => void (isWriting = true),
      blur: () => void (isWriting = false),
      keydown: ({ key }) => void (isWriting &&= key !== 'Escape'),
    }),
    EditorView.updateListener.of(({ docChanged }) => (isWriting ||= docChanged)),
    keymap.of([
      {
        key: 'Tab',
        run: (view) => acceptCompletion(view) || (isWriting && indentMore(view)),
        shift: (view) => isWriting && indentLess(view),
      },
    ]),
  ];
}

/** @param onRun is called for Ctrl Enter, or Cmd Enter on a Mac */
export function editingExtensions(onRun: () => void): Extension {
  return [
    keymap.of([
      { key: 'Mod-Enter', run: () => (onRun(), true) },
      // Suppress the browser's "Save page" dialog. The text is already saved at every change.
      { key: 'Mod-s', run: () => true },
      { key: 'F8', run: nextDiagnostic },
      ...closeBracketsKeymap,
      ...defaultKeymap,
      ...searchKeymap,
      ...historyKeymap,
    ]),
    tabKey(),
    typescriptLanguage,
    autocompletion({ icons: false }),
    bracketMatching(),
    closeBrackets(),
    drawSelection(),
    // Show control characters, so that an untrusted file cannot hide code with bidirectional overrides.
    highlightSpecialChars(),
    history(),
    indentOnInput(),
    lineNumbers(),
    search({ top: true }),
    EditorView.lineWrapping,
  ];
}
