/** The dashboard knows the numbers of a student's mistake in every kind of game, and where it is on their table. */
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { newSummaryFold, updateSummary } from '#client/class/meetings/rooms/room-summary.ts';
import { withWrongMove } from '#client/protocols/paxos/desk/marked-table.ts';
import { wrongMoveWords } from '#client/ui/words/wrong-move.ts';
import { newWatchedGame, watchEvent } from '#shared/engine/diagram/watched-game.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { readRecord } from '#shared/engine/judge/judge.ts';
import { perspectiveOf } from '#shared/engine/replay/perspective.ts';
import { playerTable } from '#shared/protocols/paxos/table/seen.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { exampleText } from '../../../support/example-text.ts';
import { playedNight } from '../../../support/played-night.ts';
import { CLASS_PROTOCOLS } from '../../support/class-protocols.ts';

function watch(text) {
  const { header, events } = readRecord(PROTOCOLS, text).record;
  const protocol = protocolIn(CLASS_PROTOCOLS, header);
  const watched = newWatchedGame(protocol, protocol.playerHeader(header, null));
  const trace = newSummaryFold();
  for (const event of events) watchEvent(watched, event);
  updateSummary(protocol, trace, watched);
  return { protocol, header, events, slips: trace.slips };
}

const wordsOf = ({ move }) => wrongMoveWords(move).replaceAll('\u00a0', ' ');

test.each([
  ['break-g1', 'promising #1 after #2', 'A2 in row 1'],
  ['break-g2', 'promising #2 without writing it down', 'A2 in row 2'],
  ['break-g3', 'accepting #1 06:00 after promising #2', 'A2 in row 1'],
  ['break-g4', 'reporting nothing to #2 after accepting #1 06:00', 'A2 in row 2'],
  ['break-g5', 'reporting #1 07:00 instead of #1 06:00', 'A2 in row 2'],
  ['break-g6', 'reporting #1 07:00 without having accepted it', 'A3 in row 2'],
  ['break-g7', 'writing down a false acceptance of #1 07:00', 'A3 in row 1'],
  ['break-g8', 'accepting #1 06:00 without writing it down', 'A2 in row 1'],
  ['break-g9', 'accepting #2 without raising the promise to match', 'A2 in row 2'],
  ['break-g10', 'lowering the promise from 2 to 1', 'A2 in row 2'],
  ['break-o1', 'proposing #2 07:00 without asking for promises', 'row 2'],
  ['break-o2', 'proposing #2 07:00 with 0 of the 2 promises needed for that number', 'row 2'],
  ['break-o3', 'proposing #2 07:00 although a promise reported #1 06:00', 'row 2'],
  ['break-o4', 'proposing #3 06:00 although the highest-numbered report was #2 07:00', 'row 3'],
  ['break-o5', 'proposing both 06:00 and 07:00 under #2', 'row 2'],
  ['claim-unproven', 'calling #1 06:00 chosen with 1 of the 2 acceptances needed', 'row 1'],
  ['announce-unproven', 'announcing 06:00 without proof', 'A1 in row 1'],
])('the mistake in %s is described as “%s”, and marked in “%s”', (name, words, place) => {
  const { slips, ...game } = watch(exampleText(name));
  const [{ seat, move }] = slips;
  const log = perspectiveOf(game, seat);
  const view = game.protocol.newView(log.header, seat);
  for (const event of log.events) game.protocol.viewEvent(view, event);
  const marks = withWrongMove(playerTable(view, 'letters'), seat, move).flatMap(({ n, broke, cells }) => [
    ...(broke ? [`row ${n}`] : []),
    ...cells.flatMap((cell) => (cell.broke ? `${cell.general} in row ${n}` : [])),
  ]);
  expect([wordsOf(slips[0]), marks.join()]).toEqual([words, place]);
});

test('on the march, a mistake has its numbers and its fort', () => {
  const { slips } = watch(playedNight('road', { forgetful: true }).lines.join('\n'));
  const slip = slips.find(({ rule }) => rule === 'G4');
  expect(wordsOf(slip)).toMatch(/^reporting nothing to #[1-9]\d* after accepting #[1-9]\d* \d\d:\d\d$/);
  expect(slip.move.part).toMatch(/^[A-Z]/);
});

test('every mistake in the examples of two-phase commit is described', () => {
  const names = readdirSync('examples/two-phase-commit').filter((name) => name.endsWith('.jsonl'));
  const slips = names.flatMap((name) => watch(exampleText(`two-phase-commit/${name.replace('.jsonl', '')}`)).slips);
  expect(slips.filter(({ move }) => move === undefined)).toEqual([]);
  expect(slips.map(wordsOf)).toContain('committing with 2 of the 3 “yes” replies needed');
});
