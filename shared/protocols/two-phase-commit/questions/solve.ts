import { isAcceptor, quorumOf } from '#shared/engine/game/seats.ts';
import { decisionIn, STATE_OF } from '../letters.ts';
import { findingOn, newSeatState, noteLetter, noteRaid, type Effect } from '../rules.ts';
import { conclusionOn } from './knowledge.ts';
import type { PosedQuestion, Statement } from './question.ts';

/** Reasons from the position alone, as a student who knows the rules would. */
export function solve({ prompt, position, options }: PosedQuestion): string | undefined {
  const { armies, seat, history, notebook, down } = position;
  const player = newSeatState(seat);
  for (const entry of history) {
    if (entry.type === 'received') noteLetter(player, { id: '', to: seat, re: '', ...entry });
    if (entry.type === 'raid') noteRaid(player);
  }
  const promised = history.some((entry) => entry.type === 'sent' && entry.kind === 'yes');
  Object.assign(player, { notebook: { state: notebook }, duty: { promised, decision: decisionIn(notebook) } });
  const allows = (effect: Effect): boolean => findingOn(player, effect, armies) === null;
  const allowed = (['commit', 'abort'] as const).filter((decision) =>
    allows({ state: STATE_OF[decision], sends: null }),
  );
  return options.find((option) => {
    switch (option.kind) {
      case 'move':
        return allows(option);
      case 'decisions':
        return option.decisions.join() === allowed.join();
      case 'verdict':
        return option.verdict === conclusionOn(prompt as Statement, position).verdict;
      case 'protocols':
        return (
          option.commit === allowed.length > 0 &&
          option.paxos === armies - down.filter(isAcceptor).length >= quorumOf(armies)
        );
    }
  })?.id;
}
