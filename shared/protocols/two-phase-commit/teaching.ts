/** Two-phase commit in a class: what each move shows, which moves to discuss, and how a simulated student plays. */
import { isMistakeIn } from '../../engine/game/outline.ts';
import type { RuleId as AnyRuleId } from '../../engine/game/verdict.ts';
import type {
  MoveCsvColumns,
  DiscussionSource,
  MoveMarker,
  StudentSimulator,
  TestedConcept,
  MoveInGame,
} from '../../class/evidence/teaching.ts';
import { isRain } from '../../engine/game/events.ts';
import { acceptorsOf } from '../../engine/game/seats.ts';
import { indexRecord } from '../../engine/replay/session-index.ts';
import { seatOfAct, type GameEvent, type MoveEvent, type PlayerCommand } from './events.ts';
import type { GameHeader } from './header.ts';
import { accountOf } from './account.ts';
import { hintsOn, nextMove } from './help.ts';
import type { Verdict } from './judge.ts';
import { isDecision, REPLIES, writableStates } from './letters.ts';
import { notation } from './notation.ts';
import { OFFICER, RULES } from './outline.ts';
import { isInDoubt } from './rules.ts';
import type { PlayerView } from './view.ts';
import { protocol } from './protocol.ts';
import { questionBeforeMove } from './questions/from-game.ts';

/** Marking also penalises a safe move that makes others wait. Only `odd` moves go unpenalised. */
const isMarkedWrong = (rule: AnyRuleId): boolean => RULES.some(({ id, severity }) => id === rule && severity !== 'odd');

function commandOf(event: MoveEvent): PlayerCommand {
  if (event.type === 'sent') return { type: 'send', kind: event.letter.kind, to: [event.letter.to] };
  if (event.type === 'wrote') return { type: 'write', entry: event.notebook };
  return { type: 'answer', re: event.re, entry: event.notebook, reply: event.reply && { kind: event.reply.kind } };
}

function isMove(event: GameEvent): event is MoveEvent {
  return event.type === 'sent' || event.type === 'answered' || (event.type === 'wrote' && !isRain(event));
}

function testOf(view: PlayerView, move: PlayerCommand): TestedConcept | null {
  const { seat, duty, held, header, received, notebook, sentBeforeRaid } = view;
  const wasRaided = sentBeforeRaid !== undefined;
  if (move.type === 'send') {
    if (isDecision(move.kind)) return { concept: 'recovery', routine: !wasRaided };
    return move.kind === 'ask' && isInDoubt(duty) ? { concept: 'doubt', routine: true } : null;
  }
  const kind = move.type === 'answer' ? received.get(move.re)?.letter.kind : undefined;
  if (kind === 'ask')
    return move.type === 'answer' && move.reply === null ? null : { concept: 'asking', routine: false };
  if ((move.entry.state ?? notebook.state) === notebook.state) return null;
  if (kind === 'prepare') return { concept: 'recovery', routine: true };
  if (seat !== OFFICER) return { concept: 'doubt', routine: true };
  return { concept: wasRaided ? 'recovery' : 'unanimity', routine: held.yes.size === header.armies };
}

const marking: MoveMarker<PlayerView, PlayerCommand, GameEvent, GameHeader> = {
  moveIn(event, { seat, sent, sentBeforeRaid }) {
    if (!isMove(event) || seatOfAct(event) !== seat) return null;
    const last = sent.slice(sentBeforeRaid ?? 0).at(-1);
    const isRepeat = event.type === 'sent' && last?.kind === event.letter.kind && !('re' in last);
    return isRepeat ? null : commandOf(event);
  },
  progressOf: ({ sent, notebook }) => `${sent.length} ${notebook.state}`,
  faultOf: (view, move) => hintsOn(view, move).find(({ rule }) => isMarkedWrong(rule))?.rule ?? null,
  testOf,
  bearsOn: ({ kind }) => kind !== 'prepare' && kind !== 'ask',
  // A guided lesson tells the player what to do in every turn but the lesson's decision.
  isPrompted: ({ level, scene }, { cue }, move) =>
    level === 'guided' && scene !== undefined && move.type !== 'answer' && cue?.open !== true,
  hadTask({ header, events }, seat) {
    const played = events as readonly GameEvent[];
    const start = played.findIndex(({ type }) => type === 'seated');
    const letters = new Set(
      played.flatMap((one) => (one.type === 'sent' && one.letter.to === seat ? [one.letter.id] : [])),
    );
    return (
      (seat === OFFICER && header['scene'] === undefined) ||
      played
        .slice(start)
        .some(
          (one) => (one.type === 'cued' && one.seat === seat) || (one.type === 'delivered' && letters.has(one.letter)),
        )
    );
  },
};

/** The rules on when a seat may decide. */
const DECIDING: ReadonlySet<AnyRuleId> = new Set(['T1', 'T2', 'T3', 'T9']);

const discussing: DiscussionSource<PlayerCommand, GameEvent, GameHeader, Verdict> = {
  turnsIn(_header, events) {
    const broadcasts = new Set<string>();
    return events.filter(isMove).map((event): MoveInGame<PlayerCommand> => {
      const move = commandOf(event);
      const broadcast = event.type === 'sent' ? [seatOfAct(event), event.letter.kind, event.at].join() : `${event.seq}`;
      const isRepeat = broadcasts.has(broadcast);
      broadcasts.add(broadcast);
      // Asking is the most interesting move, because a general in doubt is what the whole protocol is about.
      const interest = move.type === 'send' && move.kind === 'ask' ? 3 : move.type === 'write' ? 1 : 0;
      return { seq: event.seq - 1, seat: seatOfAct(event), move, interest, isRepeat };
    });
  },
  // Indexing a record is costly, and a game that broke no rule has nothing to trace.
  diagnosisOf: (record, verdict) =>
    accountOf(verdict, verdict.violations.length > 0 ? indexRecord(protocol, record, notation) : null),
  pointsIn: (record, verdict) => accountOf(verdict, indexRecord(protocol, record, notation)).points,
  isMistake: (rule) => isMistakeIn(protocol.outline, rule),
  questionBefore: (header, before, { seat, move, rule }, seed) => {
    const isAboutDeciding = rule === null ? move.type !== 'answer' : DECIDING.has(rule);
    return isAboutDeciding ? questionBeforeMove(header, before, seat, seed) : null;
  },
  fallbacks: ['blocking', 'doubt', 'asking', 'recovery', 'unanimity'],
};

function variantsOf({ seat, header, received }: PlayerView, move: PlayerCommand): readonly PlayerCommand[] {
  const entries = writableStates(seat).map((state) => ({ state }));
  const writes = entries.map((entry): PlayerCommand => ({ type: 'write', entry }));
  if (move.type === 'answer') {
    const kinds = REPLIES[received.get(move.re)?.letter.kind ?? 'yes'];
    const replies = kinds.length === 0 ? [null] : kinds.map((kind) => ({ kind }));
    return entries.flatMap((entry) => replies.map((reply) => ({ ...move, entry, reply })));
  }
  if (seat !== OFFICER) return writes;
  const to = acceptorsOf(header.armies);
  return [...writes, { type: 'send', kind: 'commit', to }, { type: 'send', kind: 'abort', to }];
}

const playing: StudentSimulator<PlayerView, PlayerCommand> = {
  nextMove,
  variantsOf,
  warningOn: (view, move) => hintsOn(view, move)[0]?.rule ?? null,
};

const columns: MoveCsvColumns<GameEvent> = {
  names: ['notebook_state'],
  cellsOf: (event) => ({ notebook_state: 'notebook' in event ? event.notebook.state : '' }),
};

export const teaching = { columns, marking, discussing, playing };
