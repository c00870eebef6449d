/** What TypeScript adds to the editor: underlined problems, completion, and the meaning of a name under the pointer. */
import type { CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import { typescriptLanguage } from '@codemirror/lang-javascript';
import { linter } from '@codemirror/lint';
import type { EditorState, Extension } from '@codemirror/state';
import { hoverTooltip } from '@codemirror/view';
import type { TypesClient } from './client.ts';
import type { NameMeaning, TypesQuestion } from './service.ts';

/** The pause in typing after which the file is checked, in ms. */
const pauseMs = 500;

function drawMeaning({ signature, comment }: NameMeaning): HTMLElement {
  const box = document.createElement('div');
  box.className = 'cm-meaning';
  box.appendChild(document.createElement('code')).textContent = signature;
  if (comment !== '') box.appendChild(document.createElement('p')).textContent = comment;
  return box;
}

/** @param onChecked called after each finished check */
export function typesHelp(
  types: TypesClient,
  declarations: string,
  onChecked: () => void,
): Extension {
  const about = ({ doc }: EditorState, at = 0): TypesQuestion => ({
    source: doc.toString(),
    declarations,
    at,
  });

  async function complete(context: CompletionContext): Promise<CompletionResult | null> {
    const word = context.matchBefore(/[\w$]+/);
    const isBegun = word ? !/^\d/.test(word.text) : context.matchBefore(/[.'"]/) !== null;
    if (!isBegun && !context.explicit) return null;
    const question = about(context.state, context.pos);
    const names = (await types.ask('completions', question)) ?? [];
    const options = names.map(({ name, isNear }) => ({
      label: name,
      boost: isNear ? 1 : 0,
      async info() {
        const meaning = await types.ask('detail', { ...question, name });
        return meaning && drawMeaning(meaning);
      },
    }));
    return { from: word?.from ?? context.pos, options, validFor: /^[\w$]*$/ };
  }

  return [
    typescriptLanguage.data.of({ autocomplete: complete }),
    linter(
      async ({ state }) => {
        const problems = await types.ask('problems', about(state));
        if (problems) onChecked();
        return (problems ?? []).map((problem) => ({ ...problem, severity: 'error' }));
      },
      { delay: pauseMs },
    ),
    hoverTooltip(async ({ state }, at) => {
      const meaning = await types.ask('hover', about(state, at));
      if (!meaning) return null;
      const create = () => ({ dom: drawMeaning(meaning) });
      return { pos: meaning.from, end: meaning.to, above: true, create };
    }),
  ];
}
