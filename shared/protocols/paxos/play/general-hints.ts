/** Hints on a general's act. They judge the act by the general's own state, as the referee does. */
import { replyFits, toReply } from '../answer.ts';
import { hasVotedOther, type AcceptorState } from '../acceptor-state.ts';
import { judgeGeneral, voteOf, type GeneralAct } from '../general-rules.ts';
import { isRequest } from '../letters.ts';
import type { RuleId } from '../rules.ts';
import { armyOf } from '#shared/engine/game/seats.ts';
import { type NotebookChange, type PlayerCommand, applyNotebookChange } from './commands.ts';
import type { HintFacts, Hint, HintSentence } from './hint.ts';
import type { PlayerView } from './view.ts';

type GeneralCommand = Extract<PlayerCommand, { entry: NotebookChange }>;

export function hintsForGeneral(view: PlayerView, command: GeneralCommand): readonly Hint[] {
  const act = actOf(view, command);
  if (act === null) return [];
  const { acceptor, header } = view;
  return judgeGeneral(acceptor, act, header.acceptRule).map(({ rule, severity }) => ({
    rule,
    severity,
    certain: true,
    sentence: sentenceFor(rule, acceptor, act),
    facts: factsOf(acceptor, act),
  }));
}

/** Null if nothing can be judged: the letter was not received, or the reply does not fit it. */
function actOf({ received, notebook }: PlayerView, command: GeneralCommand): GeneralAct | null {
  const act = { letter: null, before: notebook, after: applyNotebookChange(notebook, command.entry), reply: null };
  if (command.type === 'write') return act;
  const letter = received.get(command.re)?.letter;
  if (letter === undefined) return null;
  if (command.reply === null) return { ...act, letter };
  // The reply gets its id only when it is sent. No rule needs the id.
  return replyFits(command.reply, letter) ? { ...act, letter, reply: toReply(command.reply, letter, '') } : null;
}

function sentenceFor(rule: RuleId, acceptor: AcceptorState, act: GeneralAct): HintSentence {
  const vote = voteOf(act);
  if (rule === 'G7' && !(vote !== null && hasVotedOther(acceptor, vote.n, vote.value))) return 'G7_entry';
  const erases = act.before.accepted !== null && act.after.accepted === null && acceptor.accepted !== null;
  return rule === 'G10' && erases ? 'G10_entry' : rule;
}

function factsOf(acceptor: AcceptorState, { letter, after, reply }: GeneralAct): HintFacts {
  const asked = letter !== null && isRequest(letter) ? letter : null;
  const time = asked?.kind === 'accept' ? asked.value : '';
  const report = reply?.kind === 'promise' ? reply.accepted : null;
  const votes = [...(acceptor.votes.get(asked?.n ?? 0) ?? [])];
  return {
    n: asked?.n ?? 0,
    time,
    officer: asked === null ? 0 : armyOf(asked.from),
    promised: acceptor.promised,
    promised_to: acceptor.boundTo === null ? 0 : armyOf(acceptor.boundTo),
    accepted_n: acceptor.accepted?.n ?? 0,
    accepted_time: acceptor.accepted?.value ?? '',
    other_time: votes.find((value) => value !== time) ?? '',
    reported_n: report?.n ?? 0,
    reported_time: report?.value ?? '',
    named: reply?.kind === 'reject' ? reply.promised : 0,
    written: after.promised,
    written_n: after.accepted?.n ?? 0,
    written_time: after.accepted?.value ?? '',
  };
}
