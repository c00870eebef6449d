/** A lesson's title, for links in explanations. The lazy import keeps lessons out of the home page and the hall. */
export async function loadLessonTitle(id: string): Promise<string> {
  const { lessonNamed } = await import('#features/workshop/lessons/content/index.ts');
  return lessonNamed(id)?.title ?? '';
}
