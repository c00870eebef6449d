/** The index of the whole site. Only a dynamic import may name this file: it is large, and most visitors never search. */
import entries from 'virtual:search-entries';
import { SearchIndex } from './search-index.ts';

export const siteIndex = new SearchIndex(entries);
