/**
 * Help for one player: the referee's findings before an act is done, and the next right act. It only uses this player's
 * view, so a hint reveals nothing (SPEC.md, "Fog of war").
 */
import { textbookAnswer, type ReplyDraft } from '../answer.ts';
import { isBattle, isNight } from '#shared/engine/game/mode.ts';
import { hasVotedOther } from '../acceptor-state.ts';
import { knowsOrWasTold, mayAnnounce } from '../knowledge.ts';
import { isRequest } from '../letters.ts';
import { severityOf } from '../rules.ts';
import { officerBot } from './bots/officer-bot.ts';
import type { NotebookChange, PlayerCommand } from './commands.ts';
import type { Hint } from './hint.ts';
import { hintsForGeneral } from './general-hints.ts';
import { hintsOnClaim, hintsOnProposal } from './officer-hints.ts';
import { awaitsReplies, isRefused, patienceInBattle, patienceOf } from './patience.ts';
import type { PlayerView } from './view.ts';

/** The hints on a command, in the referee's order. An impossible act gets none, because it will be refused. */
export function hintsOn(view: PlayerView, command: PlayerCommand): readonly Hint[] {
  switch (command.type) {
    case 'answer':
    case 'write':
      return hintsForGeneral(view, command);
    case 'prepare':
    case 'accept':
      return hintsOnProposal(view, command);
    case 'claim':
      return hintsOnClaim(view, command);
    case 'announce':
      return hintsOnAnnouncement(view, command.value);
    case 'order':
      return hintsOnOrder(view, command.value);
  }
}

function hintsOnAnnouncement({ header, knowledge, sent }: PlayerView, value: string): readonly Hint[] {
  // An announcement gets this hint only once, even if more letters go to other seats.
  const said = sent.some((letter) => letter.kind === 'announce' && letter.value === value);
  if (said || mayAnnounce(header, knowledge, value)) return [];
  const facts = { time: value };
  return [{ rule: 'O8', severity: severityOf('O8'), certain: true, sentence: 'O8', facts }];
}

/** The hint is uncertain: the army's other player may know more, and a later order may replace this one. */
function hintsOnOrder({ knowledge }: PlayerView, value: string | null): readonly Hint[] {
  if (value === null || knowsOrWasTold(knowledge, value)) return [];
  const facts = { time: value };
  return [{ rule: 'X1', severity: severityOf('X1'), certain: false, sentence: 'X1', facts }];
}

/** The answer of a correct, cooperative general. A letter that is not a request needs none. */
export function advisedAnswer(view: PlayerView, letterId: string): { entry: NotebookChange; reply: ReplyDraft | null } {
  const letter = view.received.get(letterId)?.letter;
  if (letter === undefined || !isRequest(letter)) return { entry: {}, reply: null };
  const { notebook, reply } = textbookAnswer(view.acceptor, letter);
  // If the general has voted for another value under this number, keep the pair. Overwriting it would be another vote.
  const votes = letter.kind === 'accept' && hasVotedOther(view.acceptor, letter.n, letter.value);
  return { entry: votes ? { promised: notebook.promised } : notebook, reply };
}

/** Milliseconds of game time after which an officer without answers may try again. */
const PATIENCE = 20_000;
/** The default if neither the officer's wish nor a promise names a time. */
const ANY_TIME = '06:00';

/**
 * An officer's next right act. Null while it has to wait, or when everything is done. `now` is game time. `company`
 * means that other people play too or, in a battle, that one of them is an officer. The officer may then wait longer for them.
 */
export function adviceForOfficer(view: PlayerView, now: number, company = false): PlayerCommand | null {
  if (view.ended) return null;
  const move = officerBot(view, { wish: view.header.wish ?? ANY_TIME, patience: advisedPatience(view, company) }, now);
  // Against a friend, the desk offers no new round while a resend may still be answered.
  const isTooSoon = view.proposer.highest > 0 && view.mishap !== 'raid' && awaitsReplies(view, now);
  return move?.type === 'prepare' && isTooSoon ? null : move;
}

/** The game time from which an officer is advised to ask again, unless their letters allow another move. */
export const retryAt = (view: PlayerView, company: boolean): number => view.lastSentAt + advisedPatience(view, company);

function advisedPatience(view: PlayerView, company: boolean): number {
  const { header } = view;
  if (isBattle(header)) return patienceInBattle(view, company);
  if (isNight(header) || (company && header.level === 'guided')) return patienceOf(view);
  return isRefused(view) ? 0 : PATIENCE;
}
