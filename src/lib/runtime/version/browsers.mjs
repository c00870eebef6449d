/**
 * The oldest browsers that Synod supports, and the script that tells older ones so. Only the build runs this file.
 * `tests/browsers.test.ts` compares it with the code and with MDN's compatibility data.
 */
import { createHash } from 'node:crypto';

/** The minimum versions. Edge follows Chrome's. All browsers on iPhone and iPad follow Safari's, which is that of iOS. */
export const oldestBrowsers = { chrome: 117, firefox: 121, safari: 16.4 };
const { chrome, firefox, safari } = oldestBrowsers;

/** The build transpiles JavaScript and CSS syntax for these browsers. It adds no polyfills. */
export const buildTarget = [
  `chrome${chrome}`,
  `edge${chrome}`,
  `firefox${firefox}`,
  `safari${safari}`,
  `ios${safari}`,
];

export const browserNames = `Chrome ${chrome}, Edge ${chrome}, Firefox ${firefox} or Safari ${safari} (iOS ${safari})`;

/**
 * The functions that we or our packages call without a fallback, and that one of the browsers got in 2020 or later.
 * A method counts only if its class exists, because a new browser may have switched off a class, such as IndexedDB's.
 */
export const requiredBrowserFunctions = [
  'AbortSignal.prototype.throwIfAborted',
  'AbortSignal.timeout',
  'Animation.prototype.cancel',
  'Animation.prototype.pause',
  'Array.prototype.at',
  'Array.prototype.findLast',
  'Array.prototype.findLastIndex',
  'Array.prototype.toReversed',
  'Array.prototype.toSorted',
  'Array.prototype.toSpliced',
  'Array.prototype.with',
  'BigInt',
  'Blob.prototype.arrayBuffer',
  'Blob.prototype.text',
  'CSSConditionRule',
  'CompressionStream',
  'DataView.prototype.getBigUint64',
  'DataView.prototype.setBigUint64',
  'Element.prototype.animate',
  'Element.prototype.replaceChildren',
  'HTMLDialogElement',
  'HTMLDialogElement.prototype.close',
  'HTMLDialogElement.prototype.showModal',
  'IDBTransaction.prototype.commit',
  'Intl.ListFormat',
  'Object.hasOwn',
  'ReadableStream.prototype.pipeThrough',
  'ResizeObserver',
  'String.prototype.at',
  'String.prototype.isWellFormed',
  'String.prototype.matchAll',
  'String.prototype.replaceAll',
  'String.prototype.toWellFormed',
  'TextEncoder.prototype.encodeInto',
  'createImageBitmap',
  'reportError',
  'structuredClone',
];

/** Conditions for `CSS.supports`. Without these, layouts or colours break. */
export const requiredCssFeatures = [
  'selector(:has(a))',
  '(grid-template-columns: subgrid)',
  '(container-type: inline-size)',
  '(color: color-mix(in srgb, red, blue))',
];

/**
 * The inline script that shows an error in a browser that is too old. It is ES5, so every browser can parse it. It must
 * come first in `<body>`: it replaces that element, so the parser puts Synod's other scripts into the detached old
 * body, where they never run.
 */
export const browserCheck = `(function () {
  function has(path) {
    var names = path.split('.'), name = names.pop();
    var owner = names.reduce(function (outer, key) { return outer && outer[key]; }, window);
    return !owner || typeof owner[name] === 'function';
  }
  function supports(condition) { return CSS.supports(condition); }
  if (${JSON.stringify(requiredBrowserFunctions)}.every(has) && ${JSON.stringify(requiredCssFeatures)}.every(supports)) return;
  var sheets = document.querySelectorAll('link[rel=stylesheet]');
  for (var i = 0; i < sheets.length; i++) document.head.removeChild(sheets[i]);
  var body = document.createElement('body');
  body.innerHTML = '<main style="max-width:35em;margin:8vh auto;padding:0 16px;font:18px/1.45 system-ui,sans-serif">' +
    '<h1 style="font-size:1.4em;line-height:1.2">This browser is too old for Synod.</h1>' +
    '<p>Synod needs at least ${browserNames}. Update this browser, or open the link on another device.</p></main>';
  document.documentElement.replaceChild(body, document.body);
})();`;

/** The hash that allows the inline {@link browserCheck} in a content security policy. */
export const browserCheckHash = /** @type {const} */ (
  `sha256-${createHash('sha256').update(browserCheck).digest('base64')}`
);

/**
 * Inserts the script that detects too old browsers into an HTML document.
 * @param {string} html a document with a comment that marks the place of the script
 */
export const withBrowserCheck = (html) =>
  html.replace('<!-- browser check -->', () => `<script>${browserCheck}</script>`);
