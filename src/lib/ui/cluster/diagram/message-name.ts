/** Splits a message name where a line may break: `AppendEntries` becomes `Append` and `Entries`. */
export const messageNameParts = (name: string): string[] => name.split(/(?<=[a-z])(?=[A-Z])/);
