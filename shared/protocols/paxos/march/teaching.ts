/** The march in a class. Each fort is marked and discussed as the game of Paxos that it is. */
import type { MoveCsvColumns, StudentSimulator, InstanceSplitter } from '#shared/class/evidence/teaching.ts';
import type { HelpReceived } from '#shared/engine/room/events.ts';
import { teaching as paxos } from '../class/teaching.ts';
import type { GameEvent } from '../play/events.ts';
import { nextMarchMove, DEFAULT_STRATEGY } from './bots.ts';
import { fortOf, fortOfLetter, fortStepsOf, type MarchEvent, type MarchMove } from './events.ts';
import { atFort } from './header.ts';
import type { MarchVerdict } from './judge.ts';
import { eventsAtFort, type NightRecord } from './record.ts';
import type { MarchView } from './view.ts';

const followsFromClaim = ({ type }: { readonly type: string }): boolean => type === 'announce' || type === 'order';

const withinForts = ({ pages }: MarchView, move: MarchMove) =>
  fortStepsOf(move).map(({ fort, command }) => ({ view: atFort(pages, fort).view, move: command }));

const splitting: InstanceSplitter<MarchView, MarchMove, MarchVerdict> = {
  within: (view, move) => withinForts(view, move)[0] ?? null,
  verdictsIn: ({ forts }) => forts.map(({ verdict }) => verdict),
  aidsAt(record, aids, fort) {
    const events = eventsAtFort(record as NightRecord, fort);
    return aids.flatMap(({ member, aid, seq: inNight }): HelpReceived[] => {
      const seq = events.findLastIndex((event) => event.seq <= inNight) + 1;
      if (aid.type === 'helped') return aid.re === null || fortOfLetter(aid.re) === fort ? [{ member, aid, seq }] : [];
      return fortStepsOf(aid.command as MarchMove)
        .filter((step) => step.fort === fort)
        .map(({ command }) => ({ member, aid: { ...aid, command }, seq }));
    });
  },
};

const marking: typeof paxos.marking = {
  ...paxos.marking,
  moveIn(event, view) {
    const move = paxos.marking.moveIn(event, view);
    return move === null || followsFromClaim(move) ? null : move;
  },
  // The client fills in a prepare's number for the player.
  isPrompted: (_header, _view, { type }) => type === 'prepare',
};

const discussing: typeof paxos.discussing = {
  ...paxos.discussing,
  tableIn: undefined,
  turnsIn(header, events) {
    const vanguards = events.findIndex(({ type }) => type === 'seated');
    return paxos.discussing
      .turnsIn(header, events)
      .filter(({ seq, move }) => seq >= vanguards && !followsFromClaim(move));
  },
};

const playing: StudentSimulator<MarchView, MarchMove> = {
  // Unlike bots, which give people a head start, simulated students race for the citadel.
  nextMove: (view, now) => nextMarchMove(view, now, { ...DEFAULT_STRATEGY, races: true }),
  variantsOf(view, move) {
    if (move.type === 'attack') return [{ ...move, evidence: move.evidence.slice(0, 1) }];
    if (move.type === 'long-answer') {
      return move.answers.flatMap((answer, i) =>
        playing
          .variantsOf(view, { ...answer, type: 'answer' })
          .flatMap((variant) =>
            variant.type === 'answer'
              ? { ...move, answers: move.answers.with(i, { ...answer, entry: variant.entry, reply: variant.reply }) }
              : [],
          ),
      );
    }
    if (move.type !== 'answer' && move.type !== 'accept') return [];
    return paxos.playing
      .variantsOf(atFort(view.pages, move.fort).view, move)
      .map((variant) => ({ ...move, ...variant }) as MarchMove);
  },
  warningOn: (view, move) =>
    withinForts(view, move).flatMap((own) => paxos.playing.warningOn(own.view, own.move) ?? [])[0] ?? null,
  isGuided: (view) => view.isTurncoat,
};

const columns: MoveCsvColumns<MarchEvent> = {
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
