/** Each guide is a file of its own, which loads when somebody opens it. */
import { guideIdOf, type RenderedGuide } from './guide.ts';

const loaders = import.meta.glob<RenderedGuide>(
  ['/src/docs/*.md', '/{README,SECURITY,CHANGELOG}.md'],
  { query: '?guide', import: 'default' },
);

/** @returns `null` if there is no such guide */
export async function loadGuide(id: string): Promise<RenderedGuide | null> {
  const found = Object.entries(loaders).find(([path]) => guideIdOf(path.slice(1)) === id);
  return found ? found[1]() : null;
}
