import { acceptorOf, quorumOf } from '../../../../shared/engine/game/seats.ts';
import type { Misconception } from '../../../../shared/protocols/paxos/questions/concepts.ts';
import type { PosedQuestion, Question, Reason } from '../../../../shared/protocols/paxos/questions/question.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import { messageFor } from '../../../ui/words/by-id.ts';
import { seatLabel } from '../../../ui/words/seats.ts';
import { capitalised, listed } from '../../../ui/words/text.ts';

const generalLabel = (army: number): string => seatLabel(acceptorOf(army));

export function questionHeading({ prompt }: Pick<PosedQuestion, 'prompt'>): string {
  const facts = { ...prompt, who: 'army' in prompt ? generalLabel(prompt.army) : '' };
  return messageFor(`question_ask_${prompt.form}`, facts);
}

export function explanationWords({ position, explanation }: Question): string {
  return reasonWords(explanation.reason, position.armies);
}

/** A general who has promised nothing, or has nothing to report, needs a sentence of its own. */
function sentenceFor(reason: Reason): string {
  if (reason.code === 'higher' && reason.promised === 0) return 'first-promise';
  if (reason.code === 'raises' && reason.promised === 0) return 'raises-first';
  return reason.code === 'read-report' && reason.accepted === null ? 'read-nothing' : reason.code;
}

export function reasonWords(reason: Reason, armies: number): string {
  const quorum = quorumOf(armies);
  const generals = 'generals' in reason ? reason.generals : [];
  const pair = 'pair' in reason ? reason.pair : 'accepted' in reason ? reason.accepted : null;
  const rest = armies - generals.length;
  const facts = {
    armies,
    quorum,
    rest,
    shared: quorum - rest,
    count: generals.length,
    generals: m.question_generals({ count: generals.length, armies: listed(generals) }),
    ...(pair && { pair: m.question_pair(pair), value: pair.value }),
    ...('n' in reason && { n: reason.n }),
    ...('promised' in reason && { promised: reason.promised }),
    ...('value' in reason && { value: reason.value }),
    ...('values' in reason && { values: listed(reason.values) }),
    ...('army' in reason && { who: generalLabel(reason.army) }),
    ...('by' in reason && { who: seatLabel(reason.by) }),
  };
  return capitalised(messageFor(`question_why_${sentenceFor(reason)}`, facts) ?? '');
}

/** What a student with this misconception believes, as a clause: "a copy of a letter counts twice". */
export function misconceptionWords(misconception: Misconception): string {
  return messageFor(`belief_${misconception}`);
}
