/**
 * Finds assertions that would also pass if the code under test did nothing. Each finding says what to write instead.
 * `strict-matchers.ts` and Vitest's `requireAssertions` find more of them while the tests run.
 * Oxlint's rules for Vitest do not see Playwright's `expect`, and they also refuse an `if` that checks both cases.
 */
import ts from 'typescript';
import { findingAt, syntaxNodesOf, type ParsedSource } from './parsed-sources.ts';

/** `expect(subject).not.matcher(expected)`, taken apart. */
interface Assertion {
  readonly call: ts.CallExpression;
  readonly subject: ts.Expression | undefined;
  /** `poll`, `not`, `resolves` and the like. */
  readonly modifiers: readonly string[];
  readonly matcher: string;
  readonly expected: ts.Expression | undefined;
}

function assertionAt(call: ts.Node): Assertion | null {
  if (!ts.isCallExpression(call)) return null;
  const names: string[] = [];
  let head: ts.Expression = call.expression;
  for (; ts.isPropertyAccessExpression(head); head = head.expression) names.push(head.name.text);
  const [matcher, ...modifiers] = names;
  if (!matcher || !ts.isCallExpression(head)) return null;
  const [start, variant] = head.expression.getText().split(/\s*\./);
  if (start !== 'expect') return null;
  if (variant) modifiers.push(variant);
  return { call, subject: head.arguments[0], modifiers, matcher, expected: call.arguments[0] };
}

const nodesOfTests = ({ path, tree }: ParsedSource): readonly ts.Node[] =>
  path.startsWith('tests/') ? syntaxNodesOf(tree) : [];
const assertionsAmong = (nodes: readonly ts.Node[]): Assertion[] =>
  nodes.flatMap((node) => assertionAt(node) ?? []);
const asserts = (node: ts.Node): boolean => assertionsAmong(syntaxNodesOf(node)).length > 0;
const isCallOf = (node: ts.Node, name: string): boolean =>
  ts.isCallExpression(node) && node.expression.getText() === name;

/** A check that looks at one assertion at a time. */
function checkOfAssertions(advice: string, isWeak: (assertion: Assertion) => boolean) {
  return (source: ParsedSource): string[] =>
    assertionsAmong(nodesOfTests(source))
      .filter(isWeak)
      .map(({ call }) => findingAt(source, call, advice));
}

function isOptional(node: ts.Expression): boolean {
  return ts.isAwaitExpression(node) ? isOptional(node.expression) : ts.isOptionalChain(node);
}

export const missingValueFindings = checkOfAssertions(
  'passes if the value is missing: use present(a).b instead of a?.b',
  ({ subject, modifiers, matcher, expected }) => {
    if (!subject) return false;
    if (ts.isBinaryExpression(subject) && subject.operatorToken.getText() === '??') {
      return isOptional(subject.left) && subject.right.getText() === expected?.getText();
    }
    const isNegated = modifiers.includes('not');
    if (expected && isOptional(expected)) return isNegated || isOptional(subject);
    return isOptional(subject) && (isNegated || /^toBe(Undefined|Falsy)$/.test(matcher));
  },
);

export const emptyEveryFindings = checkOfAssertions(
  'passes if the list is empty: use nonEmpty(list).every',
  ({ subject }) => {
    if (!subject || !ts.isCallExpression(subject)) return false;
    const method = subject.expression;
    if (!ts.isPropertyAccessExpression(method) || method.name.text !== 'every') return false;
    return !isCallOf(method.expression, 'nonEmpty');
  },
);

export const anyErrorFindings = checkOfAssertions(
  'passes for any error, also for a mistake in the test: name the error',
  ({ modifiers, matcher, expected }) =>
    matcher.startsWith('toThrow') && !expected && !modifiers.includes('not'),
);

/** Playwright's matchers that wait. */
const waitingMatcher =
  /^to(Be(Attached|Checked|Disabled|Editable|Empty|Enabled|Focused|Hidden|InViewport|OK|Visible)|Contain(Text|Class)|Have(?!Length|Property|Been|Returned)\w+|Pass)$/;

export const unawaitedFindings = checkOfAssertions(
  'the test may end before this is checked: await it',
  ({ call, modifiers, matcher }) =>
    ts.isExpressionStatement(call.parent) &&
    (waitingMatcher.test(matcher) ||
      modifiers.some((one) => /^(poll|resolves|rejects)$/.test(one))),
);

/** Whether the file itself shows that `list` has items. */
function hasItems(list: ts.Expression, nodes: readonly ts.Node[]): boolean {
  if (ts.isAsExpression(list) || ts.isSatisfiesExpression(list)) {
    return hasItems(list.expression, nodes);
  }
  if (ts.isArrayLiteralExpression(list))
    return list.elements.some((one) => !ts.isSpreadElement(one) || hasItems(one.expression, nodes));
  if (ts.isCallExpression(list)) {
    if (isCallOf(list, 'nonEmpty') || /^Array\.from\(\s*\{ length: \d/.test(list.getText()))
      return true;
    const method = list.expression;
    const keepsLength =
      ts.isPropertyAccessExpression(method) && /^(entries|map)$/.test(method.name.text);
    return keepsLength && hasItems(method.expression, nodes);
  }
  // The nearest declaration of that name in an enclosing block.
  const [declaration] = nodes
    .filter(ts.isVariableDeclaration)
    .filter(({ name }) => name.getText() === list.getText())
    .filter(({ end, parent }) => end <= list.pos && list.end <= parent.parent.parent.end)
    .sort((a, b) => b.pos - a.pos);
  return declaration?.initializer !== undefined && hasItems(declaration.initializer, nodes);
}

function isBodyOfTest(node: ts.Node): boolean {
  const { parent } = node;
  if (!ts.isFunctionLike(node) || !ts.isCallExpression(parent)) return false;
  return /^(test|it)(\.each|$)/.test(parent.expression.getText());
}

/** Helpers and properties are left out: they check whatever they get, and an empty list is one of their cases. */
function inBodiesOfTests<Node extends ts.Node>(nodes: readonly Node[]): Node[] {
  return nodes.filter((node) => {
    const enclosing = ts.findAncestor(node.parent, ts.isFunctionLike);
    return enclosing !== undefined && isBodyOfTest(enclosing);
  });
}

/** In a test with real tabs, loops and conditions are about the tabs that the test itself has opened. */
const hasRealTabs = ({ path }: ParsedSource): boolean => path.startsWith('tests/e2e/');

export function emptyLoopFindings(source: ParsedSource): string[] {
  if (hasRealTabs(source)) return [];
  const nodes = nodesOfTests(source);
  return inBodiesOfTests(nodes.filter(ts.isForOfStatement))
    .filter(({ statement, expression }) => asserts(statement) && !hasItems(expression, nodes))
    .map((loop) =>
      findingAt(source, loop, 'checks nothing if the list is empty: loop over nonEmpty(list)'),
    );
}

/** An `if` that returns is fine: the rest of the function is its other branch. */
export function conditionalAssertionFindings(source: ParsedSource): string[] {
  if (hasRealTabs(source)) return [];
  return inBodiesOfTests(nodesOfTests(source).filter(ts.isIfStatement))
    .filter(({ thenStatement, elseStatement }) => !elseStatement && asserts(thenStatement))
    .filter(({ thenStatement }) => !syntaxNodesOf(thenStatement).some(ts.isReturnStatement))
    .map((node) =>
      findingAt(source, node, 'checks nothing if the condition never holds: check both cases'),
    );
}

/** Tests whose only assertions say that a simulated run violated nothing. */
export function idleRunFindings(source: ParsedSource): string[] {
  const saysNoViolation = ({ subject, modifiers, matcher }: Assertion): boolean =>
    matcher === 'toBeNull' &&
    !modifiers.includes('not') &&
    /\bviolation$/.test(subject?.getText() ?? '');
  const checksMore = (node: ts.Node): boolean =>
    isCallOf(node, 'expectSafeRuns') || isCallOf(node, 'runScriptExpectingLies');
  return nodesOfTests(source)
    .filter(isBodyOfTest)
    .filter((body) => {
      const nodes = syntaxNodesOf(body);
      const assertions = assertionsAmong(nodes);
      return assertions.length > 0 && assertions.every(saysNoViolation) && !nodes.some(checksMore);
    })
    .map((body) =>
      findingAt(
        source,
        body,
        'passes if the cluster does nothing: use expectSafeRuns, or check what happened',
      ),
    );
}
