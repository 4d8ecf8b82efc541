/** Why an acceptor broke a rule, as far as its exchanges show. The last exchange is the one that broke it. */
import { samePair, type Pair } from '../letters.ts';
import type { RuleId } from '../rules.ts';
import { json } from '#shared/learning/lab/phrases.ts';
import { pair } from './phrases.ts';
import type { Exchange, Trial } from './trial.ts';

const granted = ({ input, output: { reply } }: Exchange): number =>
  'n' in input && reply !== null && reply.kind !== 'reject' ? input.n : 0;

const voteIn = ({ input, output: { reply, notebook } }: Exchange): Pair | null =>
  input.type === 'accept' && (reply?.kind === 'accepted' || samePair(notebook?.accepted ?? null, input)) ? input : null;

/** Sentences that explain the cause. Empty if nothing is known beyond the rule's description. */
export function acceptorAdvice(rule: RuleId, { exchanges }: Trial): readonly string[] {
  const last = exchanges.at(-1);
  if (last === undefined) return [];
  const { input, output } = last;
  const { notebook, reply } = output;
  const past = exchanges.slice(0, -1);
  const n = 'n' in input ? input.n : 0;
  const promised = Math.max(0, ...past.map((one) => Math.max(granted(one), voteIn(one)?.n ?? 0)));
  const votes = past.flatMap((one) => voteIn(one) ?? []);
  const vote = votes.toSorted((a, b) => a.n - b.n).at(-1) ?? null;
  const report = reply?.kind === 'promise' ? reply.accepted : null;

  /** Advice if a restart followed the exchange that `isFact` finds. In a shrunk game, it lost the field. */
  function forgot(field: string, isFact: (one: Exchange) => boolean): readonly string[] | null {
    const crash = exchanges.slice(past.findLastIndex(isFact) + 1).findLast((one) => one.input.type === 'init')?.input;
    if (crash?.type !== 'init') return null;
    return [`It forgot "${field}" in the restart, although init gave it ${json(crash.stored)}. Load it from "stored".`];
  }
  const forgotPromise = forgot('promised', (one) => granted(one) === promised);
  const forgotVote = forgot('accepted', (one) => samePair(voteIn(one), vote));
  const unchecked = [
    `It had promised ${promised}, and still granted ${input.type} ${n}. Reject or ignore a request if n < promised.`,
    ...(String(n) > String(promised) ? [`As text, "${n}" sorts after "${promised}", so compare them as numbers.`] : []),
  ];

  switch (rule) {
    case 'G1':
    case 'G3':
      return forgotPromise ?? unchecked;
    case 'G2':
      return notebook === null
        ? [`The answer that promised ${n} has no "store". Write it in the same answer: a variable is not storage.`]
        : [`It promised ${n}, but stored "promised": ${notebook.promised}. Raise the number before you store it.`];
    case 'G4':
      return forgotVote ?? [`It had accepted ${pair(vote)}. Put that in the promise's "accepted".`];
    case 'G5': {
      const fact = `It reported ${pair(report)}, but its latest vote was ${pair(vote)}.`;
      if (votes.some((one) => samePair(one, report))) return [`${fact} Each vote replaces the one before.`];
      if (report?.value !== vote?.value || (report?.n !== promised && report?.n !== n)) return [fact];
      return [`${fact} Report the number of the accept, and not that of a promise.`];
    }
    case 'G6':
      return [`It reported ${pair(report)}. After an init with nothing stored, report null until it accepts one.`];
    case 'G7': {
      const fact = `It stored ${pair(notebook?.accepted ?? null)} in answer to ${input.type}.`;
      return input.type === 'accept'
        ? [`${fact} Store the accept's own number and value, ${pair(input)}.`]
        : [`${fact} Only an accept may change "accepted".`];
    }
    case 'G8':
      return notebook === null
        ? ['That answer has no "store". Write it in the same answer: a variable is not storage.']
        : [`It stored "accepted": ${json(notebook.accepted)}. Replace that with the new proposal at every vote.`];
    case 'G9':
      return [`It accepted number ${n}, so it must store "promised": ${n} in the same answer.`];
    case 'G10': {
      const whole = '"store" replaces the whole storage, so write both fields each time.';
      return vote !== null && notebook?.accepted === null
        ? (forgotVote ?? [`It stored "accepted": null over ${pair(vote)}. ${whole}`])
        : (forgotPromise ?? [`It stored "promised": ${notebook?.promised} over ${promised}. Never lower that number.`]);
    }
    default:
      return [];
  }
}
