import type { MoveCsvColumns, StudentSimulator } from '#shared/class/evidence/teaching.ts';
import { isAcceptor } from '#shared/engine/game/seats.ts';
import { isMistake } from '#shared/engine/game/verdict.ts';
import { isRequest } from '../letters.ts';
import { generalBot } from '../play/bots/general-bot.ts';
import type { PlayerCommand } from '../play/commands.ts';
import { adviceForOfficer, hintsOn } from '../play/help.ts';
import type { PlayerView } from '../play/view.ts';
import { TIMES } from '../questions/question.ts';
import { paxosDiscussion } from './discussing.ts';
import { paxosMarking } from './marking.ts';
import { letterSentBy, type GameEvent } from '../play/events.ts';
import { gradeReplies } from '../lessons/scripts/grade-replies.ts';

const playing: StudentSimulator<PlayerView, PlayerCommand> = {
  nextMove(view, now) {
    return isAcceptor(view.seat) ? generalBot(view) : adviceForOfficer(view, now, true);
  },
  variantsOf,
  warningOn: (view, move) => hintsOn(view, move)[0]?.rule ?? null,
  screenWarning(view, move) {
    const [hint] = hintsOn(view, move);
    return hint && { sentence: hint.sentence, facts: hint.facts, isMistake: isMistake(hint), blocks: false };
  },
};

const columns: MoveCsvColumns<GameEvent> = {
  names: [
    'number',
    'value',
    'reported_number',
    'reported_value',
    'rejecter_promised',
    'notebook_promised',
    'notebook_number',
    'notebook_value',
  ],
  cellsOf(event) {
    const letter = letterSentBy(event);
    const content = letter ?? event;
    const reported = letter?.kind === 'promise' ? letter.accepted : null;
    const notebook = 'notebook' in event ? event.notebook : null;
    return {
      number: 'n' in content ? content.n : '',
      // An order without a time means "hold".
      value: 'value' in content ? (content.value ?? 'hold') : '',
      reported_number: reported?.n ?? '',
      reported_value: reported?.value ?? '',
      rejecter_promised: letter?.kind === 'reject' ? letter.promised : '',
      notebook_promised: notebook?.promised ?? '',
      notebook_number: notebook?.accepted?.n ?? '',
      notebook_value: notebook?.accepted?.value ?? '',
    };
  },
};

export const teaching = {
  columns,
  marking: { ...paxosMarking, repliesIn: gradeReplies },
  discussing: paxosDiscussion,
  playing,
};

function variantsOf(view: PlayerView, move: PlayerCommand): readonly PlayerCommand[] {
  if (move.type === 'accept') return TIMES.slice(2, 5).map((value) => ({ ...move, value }));
  if (move.type === 'prepare') return [{ ...move, n: Math.max(1, view.proposer.highest - view.header.armies) }];
  const request = move.type === 'answer' ? view.received.get(move.re)?.letter : undefined;
  if (move.type !== 'answer' || request === undefined || !isRequest(request)) return [];
  const { promised, accepted } = view.notebook;
  const rejection: PlayerCommand = { ...move, entry: {}, reply: { kind: 'reject', promised } };
  const entry = { promised: request.n };
  if (request.kind === 'prepare') {
    const reports = accepted === null ? [null] : [accepted, null];
    return [
      rejection,
      ...reports.map((one): PlayerCommand => ({ ...move, entry, reply: { kind: 'promise', accepted: one } })),
    ];
  }
  const vote = { ...entry, accepted: { n: request.n, value: request.value } };
  return [rejection, ...[vote, {}].map((one): PlayerCommand => ({ ...move, entry: one, reply: { kind: 'accepted' } }))];
}
