/** `Append` and `Entries` for `AppendEntries`: a line may break between them. */
export const messageNameParts = (name: string): string[] => name.split(/(?<=[a-z])(?=[A-Z])/);
