import { loadGuide } from '#app/guides/load-guide.ts';
import type { PageLoad } from './$types';

/** The router waits for the text, so it can scroll to a heading, or back to where the reader was. */
export const load: PageLoad = async ({ params }) => ({ guide: await loadGuide(params.id ?? '') });
