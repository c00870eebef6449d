/** Mechanical changes to a solution: Stryker's, and slips of students that Stryker does not make. */
import ts from 'typescript';
import { mutantsIn, withMutant } from '../../../mutate/mutants.ts';

export interface SolutionMutant {
  /** Such as `startElection: votes = 1 → votes += 1`. A repeated name gets a number. */
  readonly name: string;
  readonly source: string;
}

/** Each of these may stand in the place of another of its list. */
const confusions = [
  ["'follower'", "'candidate'", "'leader'"],
  ['timing.electionMin', 'timing.electionMax', 'timing.heartbeat'],
  ["'election'", "'heartbeat'"],
  ['me', 'from'],
  ['saved.term', 'm.term'],
];

/** What a student might write in the place of `node`. */
function slipsOf(node: ts.Node): string[] {
  const text = node.getText();
  if (ts.isExpressionStatement(node)) return [';'];
  if (ts.isIfStatement(node)) return [';'];
  if (ts.isNumericLiteral(node)) return [`${Number(text) + 1}`, `${Number(text) - 1}`];
  if (ts.isBinaryExpression(node)) {
    const operator = { '=': '+=', '+=': '=' }[node.operatorToken.getText()];
    return operator ? [`${node.left.getText()} ${operator} ${node.right.getText()}`] : [];
  }
  if (ts.isParameter(node.parent) || ts.isLiteralTypeNode(node)) return [];
  return confusions.find((list) => list.includes(text))?.filter((one) => one !== text) ?? [];
}

const nodesIn = (node: ts.Node): ts.Node[] =>
  node.getChildren().flatMap((child) => [child, ...nodesIn(child)]);

const brief = (code: string): string =>
  code
    .replaceAll(/\/\/.*/g, '')
    .replaceAll(/\s+/g, ' ')
    .slice(0, 50);

/** All mutants of `source`, in the order of its lines. */
export async function solutionMutantsOf(source: string): Promise<SolutionMutant[]> {
  const file = ts.createSourceFile('solution.ts', source, ts.ScriptTarget.Latest, true);
  const slips = nodesIn(file).flatMap((node) => {
    const { line, character: column } = file.getLineAndCharacterOfPosition(node.getStart());
    const location = { start: { line, column } };
    return slipsOf(node).map((after) => ({ location, before: node.getText(), after }));
  });
  const { mutants } = await mutantsIn([file.fileName], () => source);
  const all = [...mutants, ...slips].sort((a, b) => a.location.start.line - b.location.start.line);
  const lines = source.split('\n');
  const namesBySource = new Map<string, string>();
  const counts = new Map<string, number>();
  for (const mutant of all) {
    const mutated = withMutant(source, mutant);
    if (namesBySource.has(mutated)) continue;
    const head = lines.slice(0, mutant.location.start.line + 1).join('\n');
    const place = [...head.matchAll(/^function (\w+)/gm)].at(-1)?.[1] ?? 'top';
    const name = `${place}: ${brief(mutant.before)} → ${brief(mutant.after)}`;
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    namesBySource.set(mutated, count > 1 ? `${name} (${count})` : name);
  }
  return [...namesBySource].map(([mutated, name]) => ({ name, source: mutated }));
}
