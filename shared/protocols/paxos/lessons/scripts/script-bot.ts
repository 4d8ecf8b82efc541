/**
 * A bot that follows a lesson's script. Between scripted acts it plays like any bot, or makes the mistakes of its
 * temper. It sees only its seat's redacted log. The caller sees more and decides when a scripted act is due.
 */
import { textbookAnswer } from '../../answer.ts';
import { stateFromNotebook } from '../../acceptor-state.ts';
import type { Request } from '../../letters.ts';
import { isAcceptor } from '#shared/engine/game/seats.ts';
import type { PlayerCommand } from '../../play/commands.ts';
import { answerCue, dueCue, isScriptOver, type Part } from './script-progress.ts';
import type { CueAction } from './script.ts';
import type { PlayerView } from '../../play/view.ts';
import { hintsOn } from '../../play/help.ts';
import { correctAnswerTo, orderForToldTime, unansweredRequests } from '../../play/bots/general-bot.ts';
import { claimOf, officerBot, type OfficerBotOptions } from '../../play/bots/officer-bot.ts';
import { twoGeneralsBot, honestBot } from '../../play/bots/honest-bot.ts';

export function scriptBotMove(
  view: PlayerView,
  part: Part,
  temper: OfficerBotOptions,
  now: number,
): PlayerCommand | null {
  const cue = dueCue(part);
  if (cue !== null && cue.do.type !== 'answer') {
    const command = commandFor(view, cue.do);
    if (isInScript(view, part, command)) return command;
    // The game has diverged from the script, so the bot plays honestly instead.
    return honestBot(view, temper, now);
  }
  if (isScriptOver(part) && part.plan.then === 'rest') return null;
  if (isAcceptor(view.seat)) return generalOnStage(view, part);
  // The bot waits until its next scripted act is due.
  if (!isScriptOver(part) && !waitsInVain(part, temper, now)) return null;
  const { temper: errs } = part.plan;
  if (errs === 'echo') return twoGeneralsBot(view, temper.wish);
  return officerBot(view, { ...temper, stubborn: errs === 'stubborn', hasty: errs === 'hasty' }, now);
}

/** Whether a player left the script at least `patience` ago, while this officer still has a ballot scripted. */
function waitsInVain({ astray, cues, done }: Part, { patience }: OfficerBotOptions, now: number): boolean {
  if (astray === null || now - astray < patience) return false;
  return cues.slice(done).some(({ do: { type } }) => type === 'prepare' || type === 'accept');
}

/** Only a bot with a temper makes mistakes. Other bots skip a scripted act that is now wrong in their view. */
function isInScript(view: PlayerView, { plan }: Part, command: PlayerCommand): boolean {
  if (plan.temper !== undefined) return true;
  const guided = view.header.level === 'guided';
  return !hintsOn(view, command).some(({ certain, severity }) => guided || (certain && severity === 'unsafe'));
}

/** The command for a scripted act. A page may offer it to a person, too. */
export function commandFor(view: PlayerView, action: Exclude<CueAction, { type: 'answer' }>): PlayerCommand {
  return action.type === 'claim' ? claimOf(view, action.n, action.value) : action;
}

function generalOnStage(view: PlayerView, part: Part): PlayerCommand | null {
  for (const letter of unansweredRequests(view)) {
    const cue = answerCue(part, letter);
    if (cue !== null && !cue.due) continue;
    if (cue !== null) {
      const { entry, reply } = cue.action;
      const wanted: PlayerCommand = { type: 'answer', re: letter.id, entry, reply };
      if (isInScript(view, part, wanted)) return wanted;
    }
    return part.plan.temper === 'notebook' ? answerByNotebook(view, letter) : correctAnswerTo(view, letter);
  }
  return orderForToldTime(view);
}

function answerByNotebook({ acceptor, notebook }: PlayerView, letter: Request): PlayerCommand {
  const { notebook: entry, reply } = textbookAnswer(stateFromNotebook(acceptor, notebook), letter);
  return { type: 'answer', re: letter.id, entry, reply };
}
