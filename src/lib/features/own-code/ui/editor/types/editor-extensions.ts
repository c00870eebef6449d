/** What TypeScript adds to the editor: underlined problems, completion, and the meaning of a name under the pointer. */
import type { CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import { typescriptLanguage } from '@codemirror/lang-javascript';
import { linter } from '@codemirror/lint';
import type { EditorState, Extension } from '@codemirror/state';
import { hoverTooltip } from '@codemirror/view';
import type { TypeScriptWorkerClient } from './worker-client.ts';
import type { SymbolInfo, TypeScriptQuery } from './language-service.ts';

/** The pause in typing after which the file is checked, in ms. */
const pauseMs = 500;

function renderSymbolInfo({ signature, comment }: SymbolInfo): HTMLElement {
  const box = document.createElement('div');
  box.className = 'cm-meaning';
  box.appendChild(document.createElement('code')).textContent = signature;
  if (comment !== '') box.appendChild(document.createElement('p')).textContent = comment;
  return box;
}

/** @param onChecked called after each finished check */
export function typeScriptExtensions(
  types: TypeScriptWorkerClient,
  declarations: string,
  onChecked: () => void,
): Extension {
  const about = ({ doc }: EditorState, at = 0): TypeScriptQuery => ({
    source: doc.toString(),
    declarations,
    at,
  });

  async function complete(context: CompletionContext): Promise<CompletionResult | null> {
    const word = context.matchBefore(/[\w$]+/);
    const isBegun = word ? !/^\d/.test(word.text) : context.matchBefore(/[.'"]/) !== null;
    if (!isBegun && !context.explicit) return null;
    const query = about(context.state, context.pos);
    const names = (await types.ask('completions', query)) ?? [];
    const options = names.map(({ name, isNear }) => ({
      label: name,
      boost: isNear ? 1 : 0,
      async info() {
        const symbolInfo = await types.ask('detail', { ...query, name });
        return symbolInfo && renderSymbolInfo(symbolInfo);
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
      const symbolInfo = await types.ask('hover', about(state, at));
      if (!symbolInfo) return null;
      const create = () => ({ dom: renderSymbolInfo(symbolInfo) });
      return { pos: symbolInfo.from, end: symbolInfo.to, above: true, create };
    }),
  ];
}
