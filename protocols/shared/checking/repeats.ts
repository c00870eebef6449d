/** Fields that a reply echoes from its request, such as a term and a round. */

/**
 * A replica matches a reply to its request by these fields, so they must all come from one request (K3). Both functions
 * describe the fields with the same text, for example `Ping with epoch 3, round 7`.
 */
export interface Repeat<M> {
  /** The fields of a request as text; empty if `message` is of another type. */
  askedIn(message: M): readonly string[];
  /** The echoed fields as text; `null` if `message` is of another type, or was sent without a request. */
  answeredIn(message: M): string | null;
}

type Named<M, Type> = Extract<M, { readonly type: Type }>;

/** For the messages `M`, returns a function that declares the usual case: both messages have fields of the same names. */
export function repeatsIn<M extends { readonly type: string }>() {
  /** @param repeatsNothing for answers that are also sent without a request */
  return <Question extends M['type'], Answer extends M['type']>(
    question: Question,
    answer: Answer,
    fields: readonly (keyof Named<M, Question> & keyof Named<M, Answer> & string)[],
    repeatsNothing?: (answer: Named<M, Answer>) => boolean,
  ): Repeat<M> => {
    const numbersOf = (message: object): string => {
      const values = message as Readonly<Record<string, unknown>>;
      const named = fields.map((field) => `${field} ${JSON.stringify(values[field])}`);
      return `${question} with ${named.join(', ')}`;
    };
    return {
      askedIn: (message) => (message.type === question ? [numbersOf(message)] : []),
      answeredIn: (message) =>
        message.type !== answer || repeatsNothing?.(message as Named<M, Answer>)
          ? null
          : numbersOf(message),
    };
  };
}
