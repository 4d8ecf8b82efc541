/** The march in a class. Each fort is marked and discussed as the game of Paxos that it is. */
import type { Columns, Playing, Splitting } from '../../class/part.ts';
import type { Aided } from '../../room/events.ts';
import { teaching as paxos } from '../class/teaching.ts';
import type { PlayerCommand } from '../play/commands.ts';
import type { GameEvent } from '../play/events.ts';
import { nextMove, USUAL } from './bots.ts';
import { fortOf, fortOfLetter, type MarchEvent, type MarchMove } from './events.ts';
import { atFort } from './header.ts';
import type { MarchVerdict } from './judge.ts';
import { eventsAt, type NightRecord } from './record.ts';
import type { MarchView } from './view.ts';

/** The decision in a move. An attack is one tap, so its claim stands for its heralds and its order. */
function decisionIn(move: MarchMove): { readonly fort: number; readonly move: PlayerCommand } | null {
  if (move.type === 'signal' || move.type === 'ambush' || move.type === 'accuse') return null;
  const { fort, ...step } = move;
  return { fort, move: step.type === 'attack' ? { ...step, type: 'claim' } : step };
}

const followsFromClaim = ({ type }: { readonly type: string }): boolean => type === 'announce' || type === 'order';

function within({ pages }: MarchView, move: MarchMove) {
  const decision = decisionIn(move);
  return decision && { view: atFort(pages, decision.fort).view, move: decision.move };
}

const splitting: Splitting<MarchView, MarchMove, MarchVerdict> = {
  within,
  verdictsIn: ({ forts }) => forts.map(({ verdict }) => verdict),
  aidsAt(record, aids, fort) {
    const events = eventsAt(record as NightRecord, fort);
    return aids.flatMap(({ member, aid, seq: inNight }): Aided[] => {
      const seq = events.findLastIndex((event) => event.seq <= inNight) + 1;
      if (aid.type === 'helped') return aid.re === null || fortOfLetter(aid.re) === fort ? [{ member, aid, seq }] : [];
      const decision = decisionIn(aid.command as MarchMove);
      return decision?.fort === fort ? [{ member, aid: { ...aid, command: decision.move }, seq }] : [];
    });
  },
};

const marking: typeof paxos.marking = {
  ...paxos.marking,
  moveIn(event, view) {
    const move = paxos.marking.moveIn(event, view);
    return move === null || followsFromClaim(move) ? null : move;
  },
  // The page picks a prepare's number.
  isPrompted: (_header, _view, { type }) => type === 'prepare',
};

const discussing: typeof paxos.discussing = {
  ...paxos.discussing,
  turnsIn(header, events) {
    const vanguards = events.findIndex(({ type }) => type === 'seated');
    return paxos.discussing
      .turnsIn(header, events)
      .filter(({ seq, move }) => seq >= vanguards && !followsFromClaim(move));
  },
  // Armies obey a herald by themselves, so none chooses to attack alone.
  upsetIn: (header, events, verdict) =>
    verdict.outcome === 'broken' ? paxos.discussing.upsetIn(header, events, verdict) : null,
};

const playing: Playing<MarchView, MarchMove> = {
  // Bots give people a head start at the citadel. Students race for it.
  nextMove: (view, now) => nextMove(view, now, { ...USUAL, races: true }),
  variantsOf(view, move) {
    if (move.type === 'attack') return [{ ...move, evidence: move.evidence.slice(0, 1) }];
    if (move.type !== 'answer' && move.type !== 'accept') return [];
    return paxos.playing
      .variantsOf(atFort(view.pages, move.fort).view, move)
      .map((variant) => ({ ...move, ...variant }) as MarchMove);
  },
  warningOn(view, move) {
    const own = within(view, move);
    return own && paxos.playing.warningOn(own.view, own.move);
  },
};

const columns: Columns<MarchEvent> = {
  names: paxos.columns.names,
  last: ['fort'],
  cellsOf(event) {
    const content = event.type === 'sent' ? event.letter : event;
    return {
      ...paxos.columns.cellsOf(event as GameEvent),
      fort: 'fort' in content ? content.fort : (fortOf(event) ?? ''),
    };
  },
};

export const teaching = { splitting, columns, marking, discussing, playing };
