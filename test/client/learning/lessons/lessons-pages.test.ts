/** The course page, a lesson's page and the glossary. */
import { cleanup, fireEvent, render, screen, within } from '../../support/render.ts';
import { tick } from 'svelte';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { language } from '#client/platform/i18n/language.svelte.ts';
import GlossaryPage from '#client/pages/GlossaryPage.svelte';
import LabPage from '#client/pages/LabPage.svelte';
import RaftLabPage from '#client/pages/RaftLabPage.svelte';
import LessonsPage from '#client/pages/LessonsPage.svelte';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import { itemAddress, FIRST_TRACK, STORY } from '#shared/learning/course/course.ts';
import { DEFINITIONS } from '#shared/learning/lessons/lesson.ts';
import { RULES } from '#shared/protocols/paxos/rules.ts';

beforeEach(() => {
  localStorage.clear();
  progress.clear();
  language.choose('en');
});
afterEach(cleanup);

const ITEMS = FIRST_TRACK.items;

const done = (lesson: string, session: string) =>
  progress.note({ lesson, session, reached: 1, goals: 1, broken: ['O1'], stopped: null });

const hrefOf = (name: string | RegExp) => screen.getByRole('link', { name }).getAttribute('href');

describe('the course page', () => {
  test('lists the core path with the story’s scenes, folds the other items, and Start turns into Continue', async () => {
    const { container } = render(LessonsPage);
    const links = (selector: string) => [...container.querySelectorAll(selector)].map((a) => a.getAttribute('href'));
    const onPath = ITEMS.filter((item) => item.core || STORY.includes(item));
    expect(links('[aria-labelledby=path-heading] a')).toEqual(onPath.map(itemAddress));
    expect(links('details:not([open]) a')).toEqual(ITEMS.filter((item) => !onPath.includes(item)).map(itemAddress));
    expect(container.querySelector('#crossing')?.textContent).toContain('The story, scene 2 of 2');
    expect(container.querySelector('.boss')?.id).toBe('workshop');
    expect(hrefOf('Start the course')).toBe('/course/replicas');
    progress.finish('replicas');
    done('one-general', 'g1');
    await tick();
    expect(hrefOf(/^Continue: /)).toBe('/puzzles/accept-everything');
    expect(container.querySelector('#one-general')?.textContent).toContain('done');
    expect(container.querySelector('#accept-everything')?.textContent).toContain('up next');
    expect(screen.getByText(/^1 of \d+ · \d+ min left$/)).toBeTruthy();
  });

  test('ends with the core path, shows the exam result, and then offers the optional items', () => {
    for (const { id, kind } of ITEMS.filter(({ core }) => core)) {
      if (kind === 'lesson') done(id, id);
      else progress.finish(id);
    }
    progress.finish('exam', { best: 7, goals: 9 });
    render(LessonsPage);
    expect(screen.getByRole('region', { name: 'Paxos track complete' }).textContent).toContain('7 of 9 correct');
    expect(hrefOf('Explore further: From the valley to real systems')).toBe('/course/replicated-log');
  });

  test('keeps items marked done after they leave the core path, and expands the section of the item in the URL', () => {
    for (const id of ['one-general', 'crossing', 'no-general-knows']) done(id, id);
    for (const id of ['paxos-stall', 'why-highest']) progress.finish(id);
    location.hash = '#why-highest';
    const { container } = render(LessonsPage);
    location.hash = '';
    expect(container.querySelectorAll('li.done')).toHaveLength(5);
    expect(container.querySelector('details[open] summary')?.textContent).toMatch(/Promises and reports\s*2\/4/);
  });

  test('offers practice on a rule that the student broke (proposing without enough promises)', () => {
    done('one-general', 'g1');
    render(LessonsPage);
    const region = screen.getByRole('region', { name: 'What to practise next' });
    expect(region.textContent).toContain('Send prepare letters first');
    expect(within(region).getByRole('link', { name: 'Retry my mistakes' }).getAttribute('href')).toBe('/retry');
  });

  test('progress is deleted only after a confirmation', async () => {
    done('duel', 'g1');
    render(LessonsPage);
    await fireEvent.click(screen.getByRole('button', { name: 'Delete' }));
    expect(progress.climbed('duel')).not.toBeNull();
    await fireEvent.click(screen.getByRole('button', { name: 'Yes, delete permanently' }));
    expect(progress.climbed('duel')).toBeNull();
  });

  test('importing a file without progress shows an error, and a valid file is added', async () => {
    done('duel', 'g1');
    const text = progress.text();
    progress.clear();
    render(LessonsPage);
    const input = screen.getByLabelText<HTMLInputElement>('Import');
    const bring = async (content: string) => {
      Object.defineProperty(input, 'files', { value: [new File([content], 'x.json')], configurable: true });
      await fireEvent.change(input);
    };
    await bring('{}');
    await expect.poll(() => screen.queryByText('That file doesn’t contain any saved progress.')).toBeTruthy();
    await bring(text);
    await expect.poll(() => progress.isDone('duel')).toBe(true);
  });
});

describe('the glossary', () => {
  test('has an entry for every rule and definition that can be linked to, and switches to Chinese', async () => {
    render(GlossaryPage);
    const cited = [...DEFINITIONS, ...RULES.map(({ id }) => id)];
    expect(cited.filter((id) => document.getElementById(id) === null)).toEqual([]);
    language.choose('zh');
    await tick();
    expect(screen.getByRole('heading', { level: 1 }).textContent).toBe('词汇表');
    expect(document.getElementById('quorum')?.textContent).toContain('多数');
  });
});

test.each(
  ['en', 'zh'].flatMap((locale) => [
    ['Paxos', locale, LabPage, '/lab/raft'],
    ['Raft', locale, RaftLabPage, '/lab'],
  ]),
)(
  'the %s lab page links to the package that its install command names, and to the other lab: %s',
  (name, locale, page, other) => {
    language.choose(locale);
    const { container } = render(page);
    expect(screen.getByRole('heading', { level: 1 }).textContent).toContain(name);
    expect(hrefOf(/Paxos|Raft/)).toBe(other);
    const [, file] = /^npm install .* \.\/(\S+)/.exec(container.querySelector('pre').textContent);
    expect(container.querySelector('a[download]').getAttribute('href')).toBe(`/${file}`);
  },
);
