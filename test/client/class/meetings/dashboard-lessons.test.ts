import { paxos } from '../../support/class-protocols.ts';
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { crossingLesson } from '#shared/protocols/paxos/lessons/ladder/crossing.ts';
import ClassLessons from '#client/class/meetings/lessons/ClassLessons.svelte';
import { lessonTitleById } from '#client/class/meetings/lessons/lesson-choices.ts';
import { writeJson } from '#client/learning/lessons/json-text.ts';
import { ownLessons } from '#client/learning/lessons/own-lessons.svelte.ts';
import { dashboardView, fakeModel } from '../../support/dashboard.ts';
import { settled } from '../../support/fake-socket.ts';

const OWN = { ...crossingLesson, id: 'our-own', title: { en: 'Our own', zh: '我们的一课' } };

beforeEach(() => {
  for (const { key } of ownLessons.all) ownLessons.remove(key);
});
afterEach(cleanup);

const press = async (name: string) => {
  await fireEvent.click(screen.getByRole('button', { name }));
  await settled();
};

async function opened(view = dashboardView()) {
  const dashboard = fakeModel(view);
  render(ClassLessons, { model: dashboard.model, view });
  await settled();
  return dashboard;
}

describe('the lessons of a class', () => {
  test('a valid lesson in this browser can be saved to the class', async () => {
    ownLessons.add(writeJson(OWN));
    ownLessons.add('{"title":{"en":"Not yet sound"}}');
    const { taught } = await opened();
    expect(screen.queryByText(/Not yet sound/)).toBeNull();
    await press('Save to class: Our own');
    expect(taught).toEqual([{ type: 'keep-lesson', lesson: OWN }]);
    expect(screen.getByText('Saved to the class: Our own.')).toBeTruthy();
  });

  test('a lesson is deleted from the class only after a confirmation', async () => {
    const { taught } = await opened(dashboardView({ lessons: [{ id: OWN.id, title: OWN.title }] }));
    await press('Delete: Our own');
    expect(taught).toEqual([]);
    await press('Yes, delete permanently');
    expect(taught).toEqual([{ type: 'drop-lesson', lesson: OWN.id }]);
  });
});

test('a game’s title comes from the class’s lesson or a built-in one, and falls back to the lesson’s id', () => {
  expect(lessonTitleById([paxos], OWN.id, [OWN])).toBe('Our own');
  expect(lessonTitleById([paxos], crossingLesson.id, [])).toBe('Two officers at the same time');
  expect(lessonTitleById([paxos], 'gone', [])).toBe('gone');
});
