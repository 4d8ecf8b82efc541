import { GENERALS, type RaftPosition } from '#shared/protocols/raft/position.ts';
import type { BoardView, EntryView, LetterView } from '../board/view.ts';
import { isTied, leadersIn } from './split-vote.ts';

export function withOfferedMoves(view: BoardView, isOffered: (move: string) => boolean): BoardView {
  const servers = view.servers.map((one) => ({ ...one, powers: one.powers?.filter(({ id }) => isOffered(id)) }));
  return { ...view, servers };
}

/** Draws one term's entries as no-ops, and leaves out the letters. */
export function withNoOps(view: BoardView, term: number): BoardView {
  const emptied = (entry: EntryView): EntryView => (entry.term === term ? { term, place: null } : entry);
  const servers = view.servers.map((one) => ({ ...one, log: one.log.map(emptied), route: one.route?.map(emptied) }));
  return { ...view, servers, letters: undefined };
}

/** The letters that follow an election, which the puzzles' model leaves out: everybody's refusals, or a leader's heartbeats. */
export function lettersAfterElection(position: RaftPosition): readonly LetterView[] {
  const [senders, body] = isTied(position)
    ? ([GENERALS, { kind: 'request-reply', isRefusal: true }] as const)
    : ([leadersIn(position), { kind: 'append', step: 1, entries: [] }] as const);
  return senders.flatMap((from) => {
    const { term } = position.generals[from];
    return GENERALS.filter((to) => to !== from).map((to) => ({
      ...body,
      id: `${body.kind} ${from} ${to}`,
      from,
      to,
      term,
    }));
  });
}
