/** Downloads the summary of homework as a web page. */
import { flushSync, mount, unmount } from 'svelte';
import type { Agenda } from '#features/workshop/lessons/agenda/agenda.ts';
import { downloadWithTitle } from '#ui/base/kit/download.ts';
import type { HomeworkProgress } from './homework-progress.ts';
import HomeworkAnswers from './HomeworkAnswers.svelte';

const head = `<!doctype html><html lang="en"><meta charset="utf-8"><title>Homework</title>
<meta name="viewport" content="width=device-width">
<body style="font:1rem/1.5 system-ui;max-width:46rem;margin:auto;padding:1rem;overflow-wrap:anywhere">`;

/** The file is a copy of rendered elements, so all untrusted text is escaped. */
export function saveHomeworkSummary(agenda: Agenda, progress: HomeworkProgress): void {
  const target = document.createElement('div');
  const summary = mount(HomeworkAnswers, { target, props: { agenda, progress } });
  flushSync();
  const file = new Blob([head, target.innerHTML], { type: 'text/html' });
  void unmount(summary);
  downloadWithTitle(file, `${agenda.title} ${progress.name}`, 'homework.html');
}
