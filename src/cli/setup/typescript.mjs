/** Lets this process import TypeScript. The packages must be installed. */
export async function registerTypeScript() {
  // Before Node 26.2, the loader calls a deprecated function. Hide the warning, because users cannot act on it.
  const { noDeprecation } = process;
  Reflect.set(process, 'noDeprecation', true);
  // @ts-expect-error It has no types, and exports nothing.
  await import('@oxc-node/core/register');
  Reflect.set(process, 'noDeprecation', noDeprecation);
}
