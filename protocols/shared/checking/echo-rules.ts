/** Fields that a reply echoes from its request, such as a term and a round. */

/**
 * A replica matches a reply to its request by these fields, so they must all come from one request (K3). Both functions
 * describe the fields with the same text, for example `Ping with epoch 3, round 7`.
 */
export interface ReplyMatchRule<M> {
  /** The fields of a request as text; empty if `message` is of another type. */
  requestKeys(message: M): readonly string[];
  /** The echoed fields as text; `null` if `message` is of another type, or was sent without a request. */
  replyKey(message: M): string | null;
}

type MessageOfType<M, Type> = Extract<M, { readonly type: Type }>;

/** For the messages `M`, returns a function that declares the usual case: both messages have fields of the same names. */
export function replyMatchRuleFor<M extends { readonly type: string }>() {
  /**
   * Declares that `answer` must echo these `fields` of `request`.
   * @param isUnsolicited recognises answers that were sent without a request
   */
  return <Request extends M['type'], Answer extends M['type']>(
    request: Request,
    answer: Answer,
    fields: readonly (keyof MessageOfType<M, Request> & keyof MessageOfType<M, Answer> & string)[],
    isUnsolicited?: (answer: MessageOfType<M, Answer>) => boolean,
  ): ReplyMatchRule<M> => {
    const describeFields = (message: object): string => {
      const values = message as Readonly<Record<string, unknown>>;
      const fieldTexts = fields.map((field) => `${field} ${JSON.stringify(values[field])}`);
      return `${request} with ${fieldTexts.join(', ')}`;
    };
    return {
      requestKeys: (message) => (message.type === request ? [describeFields(message)] : []),
      replyKey: (message) =>
        message.type !== answer || isUnsolicited?.(message as MessageOfType<M, Answer>)
          ? null
          : describeFields(message),
    };
  };
}
