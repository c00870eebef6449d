declare module 'virtual:search-entries' {
  const entries: readonly import('./search-entry.ts').SearchEntry[];
  export default entries;
}
