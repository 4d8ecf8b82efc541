/**
 * A game from a puzzle, the workshop or the sandbox. Everyone in it follows a plan, so nobody makes a mistake, whatever
 * the referee finds by the protocol's full rules. Only the plan can be at fault.
 */
import { findItem } from '#shared/learning/course/course.ts';
import type { BaseHeader } from '#shared/engine/game/header.ts';
import type { Outline } from '#shared/engine/game/outline.ts';
import { replayPartOf, type ReplayPart, type ReplayProtocol } from './replay-part.ts';

type Named = Pick<BaseHeader, 'id'>;

export const puzzleIdOfGame = ({ puzzles }: Outline, { id }: Named): string | undefined =>
  puzzles?.find((one) => id === `puzzle-${one}`);

export const followsPlan = (outline: Outline, header: Named): boolean =>
  puzzleIdOfGame(outline, header) !== undefined || header.id === 'sandbox' || findItem(header.id)?.kind === 'workshop';

/** The protocol's `ReplayPart` for this game. If the game follows a plan, it describes what happened and blames nobody. */
export function replayPartForGame(protocol: ReplayProtocol, header: Named): ReplayPart {
  const part = replayPartOf(protocol);
  if (!followsPlan(protocol.outline, header)) return part;
  const puzzle = puzzleIdOfGame(protocol.outline, header);
  return {
    ...part,
    index(record) {
      const index = part.index(record);
      const drawing = { ...index.drawing, marks: index.drawing.marks.filter(({ type }) => type !== 'violation') };
      return { ...index, drawing, seen: index.seen.map((judged) => ({ ...judged, broken: [] })) };
    },
    account: (verdict, index) => ({
      ...part.account(verdict, index),
      mistakes: [],
      slowMoves: [],
      safeMoves: [],
      failure: null,
    }),
    summary(account, reader) {
      const summary = part.summary(account, reader);
      const cause = puzzle === undefined ? [] : (part.puzzleFault?.(puzzle) ?? []);
      return { ...summary, headline: { ...summary.headline, words: summary.outcome }, cause };
    },
    stops: (index, account) =>
      (part.planStops?.(index, account) ?? part.stops(index, account)).map(({ seq, icon, words }) => ({
        seq,
        icon,
        words,
      })),
    standings(index) {
      const standings = part.standings(index);
      return (seat, seq) => {
        const standing = standings(seat, seq);
        return standing?.note?.look === 'fault' ? { ...standing, note: undefined } : standing;
      };
    },
  };
}
