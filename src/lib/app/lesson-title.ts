/** For the links in explanations. The lessons load only then, so the first page and the hall do without them. */
export async function loadLessonTitle(id: string): Promise<string> {
  const { lessonNamed } = await import('#features/workshop/lessons/content/index.ts');
  return lessonNamed(id)?.title ?? '';
}
