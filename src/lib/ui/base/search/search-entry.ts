/** One thing that the search can find. The build collects them all in the module `virtual:search-entries`. */
export interface SearchEntry {
  readonly kind:
    | 'Lesson'
    | 'Scenario'
    | 'Protocol'
    | 'Rule'
    | 'Mistake'
    | 'Lie'
    | 'Definition'
    | 'Guide'
    | 'Page';
  /** The place that a hit opens. A definition opens nothing: this place follows it, if it has one. */
  readonly href: string;
  readonly title: string;
  /** What the entry belongs to, such as its protocol or its guide. */
  readonly context: string;
  /** The terms that the entry is about. If a query is one of them, the entry comes before those that only mention it. */
  readonly names: readonly string[];
  /** A result shows the passage that fits the query best, or else the first. */
  readonly passages: readonly string[];
  /** Text that is searched but never shown, such as the answers of a lesson. */
  readonly hiddenText?: string;
  /** The protocols that a definition is about. A general one has none. */
  readonly protocols?: readonly string[];
}
