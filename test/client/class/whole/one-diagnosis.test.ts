/** The words in which a class's pages tell a game's diagnosis. */
import { afterEach, describe, expect, test } from 'vitest';
import { markWords } from '#client/class/recap/model/words.ts';
import { NEED_WORDS } from '#client/class/meetings/rooms/people-words.ts';
import { helpNeedOf, studentStatuses } from '#client/class/meetings/rooms/people.ts';
import { newSummaryFold, updateSummary } from '#client/class/meetings/rooms/room-summary.ts';
import { language } from '#client/platform/i18n/language.svelte.ts';
import PutRight from '#client/replay/viewer/PutRight.svelte';
import { originWords } from '#client/ui/words/discussion.ts';
import { newWatchedGame, watchEvent } from '#shared/engine/diagram/watched-game.ts';
import { writeRecord } from '#shared/engine/game/record.ts';
import { classScene } from '../../../support/class-scenes.ts';
import { paxos } from '../../support/class-protocols.ts';
import { cleanup, render, screen } from '../../support/render.ts';
import { gameOf, sessionOf } from '../../support/replays.ts';

afterEach(() => {
  cleanup();
  language.choose('en');
});

test('a running game’s card counts a claim and its announcements as one mistake', () => {
  const { header, events } = classScene('guessBelieved');
  const watched = newWatchedGame(paxos, header);
  const trace = newSummaryFold();
  for (const event of events.slice(0, -1)) {
    watchEvent(watched, event);
    updateSummary(paxos, trace, watched);
  }
  expect(trace.slips).toMatchObject([{ seat: 'P1', rule: 'O7' }]);
});

test.each([
  ['en', /slow/i],
  ['zh', /拖慢/],
])('a needless refusal has one name in the help list, the discussion and the timeline: %s', (code, name) => {
  language.choose(code);
  const mistake = { rule: 'L1', concept: 'accepting', side: 'no', slow: true };
  const [person] = studentStatuses({ students: [{ student: 's1', is: 'here', place: null, mistake }] }, []);
  expect(NEED_WORDS[helpNeedOf(person)]()).toMatch(name);
  expect(originWords({ what: 'slow', rule: 'L1', similar: false })).toMatch(name);
  expect(markWords('slow', 'L1', 'agreed')).toMatch(name);
});

test('a cause is not said to have lost a game that the other armies won', () => {
  expect(markWords('decisive', 'X1', 'failed')).toMatch(/which lost the game$/);
  expect(markWords('decisive', 'X1', 'agreed')).toMatch(/which lost an army$/);
});

describe('“Put right”', () => {
  function putRight(name, rule) {
    const scene = classScene(name, { battle: true });
    const { by: seat, seq } = scene.verdict.violations.find((one) => one.rule === rule);
    const game = gameOf(sessionOf(writeRecord(scene)));
    render(PutRight, { game, focus: { seat, seq }, isInRecord: true, words: '' });
    return screen.getByRole('heading', { name: /^Put right:/ }).parentElement.textContent;
  }

  test.each([
    ['guessBelieved', 'O7'],
    ['needlessRefusal', 'L1'],
  ])('plays the corrected game to its end: %s', (name, rule) => {
    const words = putRight(name, rule);
    expect(words).toContain('Consensus reached');
    expect(words).not.toContain('corrected too');
  });

  test.each(['O3', 'O1'])('says that the other mistake was corrected too, when the class discusses %s', (rule) => {
    expect(putRight('lateMistake', rule)).toMatch(/Consensus reached.*One other mistake is corrected too\./s);
  });
});
