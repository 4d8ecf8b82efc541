import { onMount } from 'svelte';
import { SvelteMap } from 'svelte/reactivity';
import type { PuzzleAttempt } from '#shared/class/meetings/puzzles/puzzle-attempts.ts';
import type { Student } from '#shared/wire/class-view.ts';
import type { ClassModel } from '#client/class/base/class-model.svelte.ts';

const REFRESH_MS = 1500;

/** Everybody's progress in the open puzzle. It is kept up to date while the calling component is mounted. */
export function watchAttempts(
  of: () => { readonly model: Pick<ClassModel, 'request'>; readonly students: readonly { student: Student }[] },
): ReadonlyMap<Student, PuzzleAttempt> {
  const attempts = new SvelteMap<Student, PuzzleAttempt>();
  let revision = 0;
  let isAsking = false;

  async function refresh(): Promise<void> {
    if (isAsking || document.hidden) return;
    const { model, students } = of();
    isAsking = true;
    const since = students.every(({ student }) => attempts.has(student)) ? revision : 0;
    const reply = await model.request('puzzleAttempts', { since });
    isAsking = false;
    if (!reply.ok) return;
    revision = reply.revision;
    for (const attempt of reply.attempts) attempts.set(attempt.student, attempt);
  }

  onMount(() => {
    void refresh();
    const timer = setInterval(() => void refresh(), REFRESH_MS);
    return () => clearInterval(timer);
  });
  return attempts;
}
