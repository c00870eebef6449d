/** Numbers that an answer repeats from its question, such as a term and a round. */

/**
 * The asker takes these numbers as proof of what was answered, so they must all come from one question (K3). Both
 * functions name the numbers by the same words, for example `Ping with epoch 3, round 7`.
 */
export interface Repeat<M> {
  /** Empty if `message` is no such question. */
  askedIn(message: M): readonly string[];
  /** `null` if `message` is no such answer, or says that it repeats nothing. */
  answeredIn(message: M): string | null;
}

type Named<M, Type> = Extract<M, { readonly type: Type }>;

/** For the messages `M`, returns a function that declares the usual case: both messages have fields of the same names. */
export function repeatsIn<M extends { readonly type: string }>() {
  /** @param repeatsNothing for answers that are also sent without a question */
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
