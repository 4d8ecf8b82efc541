/** One line about an officer's current round in a battle, from their own letters. It reads the current language. */
import { proposersOf } from '../../../../shared/engine/game/seats.ts';
import { isRequest, type Letter } from '../../../../shared/protocols/paxos/letters.ts';
import { isOwnNumber } from '../../../../shared/protocols/paxos/own-numbers.ts';
import type { PlayerView } from '../../../../shared/protocols/paxos/play/view.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import type { Agenda } from './agenda.ts';
import { isBattle } from './battle.ts';
import { isLateReport, lettersOf } from './pins.ts';

/** Empty if there is nothing to explain. */
export function roundNote(agenda: Agenda): string {
  const { view, due, here, isTimedOut } = agenda;
  const { header, proposer, order, ended } = view;
  const isOver = ended || order !== undefined || due?.step === 'attack';
  if (!isBattle(header) || due === undefined || proposer.highest === 0 || isOver) return '';
  const replies = lettersOf(view).filter((one) => 're' in one && one.n === proposer.highest);
  const news = replies.map((reply) => newsIn(agenda, reply)).findLast((words) => words !== '');
  if (news !== undefined) return news;
  if (header.level === 'exam' && replies.length > 0) return '';
  if (isTimedOut) return here.company ? m.desk_round_busy() : '';
  if (replies.length === 0 && due.step === null && stallOf(view) === 'haste') return m.desk_round_hasty();
  return header.level === 'exam' ? '' : coaching(agenda, replies);
}

/** Why the officer's last three rounds have come to nothing: each was refused, or none was before they asked again. */
function stallOf({ proposer, received, sent }: PlayerView): 'duel' | 'haste' | null {
  const rounds = [...proposer.prepared].slice(-3);
  const isRefused = (n: number): boolean =>
    [...received.values()].some(
      ({ letter, after }) =>
        letter.kind === 'reject' && letter.n === n && sent.slice(0, after).findLast(isRequest)?.n === n,
    );
  if (rounds.length < 3) return null;
  return rounds.every(isRefused) ? 'duel' : rounds.some(isRefused) ? null : 'haste';
}

function newsIn({ view, cast: { label } }: Agenda, reply: Letter): string {
  const who = label(reply.from);
  if (isLateReport(view, reply)) return m.desk_round_late({ who });
  if (reply.kind !== 'reject' || reply.promised <= reply.n) return '';
  if (stallOf(view) === 'duel') return m.desk_round_duel();
  const n = reply.promised;
  const rival = proposersOf(view.header.armies).find((one) => one !== view.seat && isOwnNumber(one, view.header, n));
  return rival === undefined ? '' : m.desk_round_rival({ who, n, rival: label(rival) });
}

function coaching({ view: { proposer }, cast, due }: Agenda, replies: readonly Letter[]): string {
  const n = proposer.highest;
  if (proposer.accepts.has(n)) return due?.step === null && proposer.accepts.size === 1 ? m.desk_round_majority() : '';
  const promises = replies.filter((one) => one.kind === 'promise');
  const last = promises.at(-1);
  if (last === undefined) return proposer.prepared.size === 1 ? m.desk_round_promise({ n }) : '';
  // Singling out one report would suggest which time to propose.
  return promises.some(({ accepted }) => accepted !== null)
    ? m.desk_round_report()
    : m.desk_round_nothing({ who: cast.label(last.from) });
}
