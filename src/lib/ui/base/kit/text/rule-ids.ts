/** Only the inspector shows the ids of rules, lies and evidence. */

/** The sentence of an event without its ids in brackets, such as `(PB1, PB5)`. */
export const withoutRuleIds = (text: string): string =>
  text.replaceAll(/ \((?:[A-Z]{1,4}\d+[a-z]?(?:, )?)+\)/g, '');
