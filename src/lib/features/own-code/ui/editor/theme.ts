/** The editor's colours and fonts. They use the page's CSS variables, so they follow the light and dark themes. */
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';

const syntax = HighlightStyle.define([
  { tag: tags.keyword, fontWeight: 'var(--bold)' },
  { tag: [tags.string, tags.number, tags.bool, tags.null], color: 'var(--ok)' },
  { tag: tags.comment, color: 'var(--ink-soft)', fontStyle: 'italic' },
  { tag: tags.typeName, color: 'var(--ink-soft)' },
]);

/** The style of a marked line. Its background is translucent, because the selection is drawn behind the lines. */
const marked = (kind: string, colour: string) => ({
  [`.cm-${kind}`]: { backgroundColor: `color-mix(in srgb, ${colour} 13%, transparent)` },
  [`.cm-gutterElement.cm-${kind}`]: { color: 'var(--ink)', boxShadow: `inset 3px 0 ${colour}` },
});

const hatching =
  'repeating-linear-gradient(135deg, color-mix(in srgb, var(--line-strong) 16%, transparent) 0 2px, transparent 2px 7px)';

const selection = 'color-mix(in srgb, var(--ok) 24%, transparent)';

const theme = EditorView.theme({
  '&': { height: '100%', color: 'var(--ink)', backgroundColor: 'var(--raised)' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.6' },
  '.cm-content': { paddingBlock: 'var(--s2)' },
  // The rest of a wrapped line is indented.
  '.cm-line': {
    display: 'flow-root',
    paddingInline: 'calc(var(--s1) + 6ch) var(--s2)',
    textIndent: '-6ch',
  },
  '.cm-cursor': { borderLeft: '2px solid var(--ink)' },
  '.cm-gutters': { color: 'var(--ink-faint)', backgroundColor: 'var(--raised)', border: 'none' },
  '.cm-lineNumbers .cm-gutterElement': { minWidth: '3em', paddingInline: 'var(--s2)' },
  '.cm-selectionBackground': { background: selection },
  '&.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground': {
    background: selection,
  },
  '&.cm-focused .cm-matchingBracket, .cm-searchMatch': {
    backgroundColor: 'transparent',
    outline: '1px solid var(--line-strong)',
  },

  ...marked('ran', 'var(--line-strong)'),
  ...marked('changed', 'var(--unknown)'),
  '.cm-untested': { backgroundImage: hatching },
  '.cm-gutterElement.cm-untested': { color: 'var(--ink)' },
  ...marked('deciding', 'var(--fail)'),
  ...marked('error', 'var(--fail)'),
  '.cm-note': {
    float: 'right',
    textIndent: '0',
    paddingLeft: 'var(--s3)',
    font: 'var(--semibold) var(--t-xs) / 1.75 var(--sans)',
    color: 'var(--ink-soft)',
  },
  '.cm-changed .cm-note': { color: 'var(--unknown)' },
  '.cm-deciding .cm-note, .cm-error .cm-note': { color: 'var(--fail)' },
  '.cm-lintRange-error': {
    backgroundImage: 'none',
    textDecoration: 'underline wavy var(--fail)',
    textUnderlineOffset: '3px',
  },

  '.cm-tooltip': {
    color: 'var(--ink)',
    backgroundColor: 'var(--surface)',
    border: '1px solid var(--line-strong)',
    borderRadius: 'var(--radius)',
    boxShadow: 'var(--lift)',
  },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--mono)', maxHeight: '14em' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': {
    alignContent: 'center',
    minHeight: 'calc(var(--touch) - var(--s3))',
    paddingInline: 'var(--s2)',
  },
  '.cm-tooltip-autocomplete ul li[aria-selected]': {
    color: 'var(--surface)',
    background: 'var(--ink)',
  },
  '.cm-tooltip.cm-completionInfo': { padding: '0' },
  '.cm-meaning, .cm-diagnostic': {
    maxWidth: 'min(34rem, 85vw)',
    padding: 'var(--s2) var(--s3)',
    font: 'var(--t-s) / 1.45 var(--sans)',
    whiteSpace: 'pre-wrap',
  },
  '.cm-meaning p': { marginTop: 'var(--s1)', whiteSpace: 'normal' },
  '.cm-diagnostic-error': { borderLeft: '3px solid var(--fail)' },

  '.cm-panels': { color: 'var(--ink)', backgroundColor: 'var(--surface)' },
  '.cm-panels-top': { borderBottom: '1px solid var(--line)' },
  // Hide the search options, and the button that selects all matches, since the editor has only one selection.
  '.cm-search label, .cm-search [name=select]': { display: 'none' },
  '.cm-panel.cm-search [name=close]': { width: '24px', minHeight: '24px', fontSize: '18px' },
  '.cm-textfield, .cm-button': {
    width: 'auto',
    minHeight: 'calc(var(--touch) - var(--s2))',
    paddingBlock: '0',
    fontSize: 'inherit',
    background: 'var(--raised)',
    border: '1px solid var(--line-strong)',
    borderRadius: 'var(--radius)',
  },
});

export const editorTheme = [theme, syntaxHighlighting(syntax)];
