/** Removes the ids of rules, lies and evidence from texts. Only the inspector shows these ids. */

/** The sentence of an event without its ids in brackets, such as `(PB1, PB5)`. */
export const withoutRuleIds = (text: string): string =>
  text.replaceAll(/ \((?:[A-Z]{1,4}\d+[a-z]?(?:, )?)+\)/g, '');
