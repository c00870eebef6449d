/** The address of a guide, or of one of its headings. Without an id, it is that of the list of guides. */
export function guideAddress(id: string, anchor: string = ''): string {
  return `#/guides${id && `/${id}`}${anchor && `#${anchor}`}`;
}
