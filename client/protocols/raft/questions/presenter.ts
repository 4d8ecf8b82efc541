import type { Misconception } from '#shared/protocols/raft/concepts.ts';
import { NAMES, termAt } from '#shared/protocols/raft/position.ts';
import {
  positionAfter,
  type Choice,
  type PosedQuestion,
  type Question,
} from '#shared/protocols/raft/questions/question.ts';
import { m } from '#messages';
import type { OptionFace, Presenter } from '#client/learning/questions/presenter.ts';
import { messageFor } from '#client/ui/words/by-id.ts';
import { capitalised, listed } from '#client/ui/words/text.ts';
import Position from './Position.svelte';

const ABOUT_LETTERS = { vote: m.raft_ask_vote, standing: m.raft_ask_standing, append: m.raft_ask_append };

function questionWords({ prompt }: PosedQuestion): string {
  if (prompt.form === 'electable') return m.raft_ask_electable();
  if (prompt.form === 'committed') return m.raft_ask_committed({ who: NAMES[prompt.leader] });
  return ABOUT_LETTERS[prompt.form]({ from: NAMES[prompt.letter.from], to: NAMES[prompt.letter.to] });
}

function faceOf(choice: Choice): OptionFace {
  switch (choice.kind) {
    case 'reply':
      return { title: m.raft_ask_reply(choice) };
    case 'standing':
      return { title: capitalised(m.raft_board_role(choice)), detail: m.raft_board_term(choice) };
    case 'log':
      return { title: m.raft_ask_log({ count: choice.terms.length, terms: choice.terms.join(m.list_comma()) }) };
    case 'generals': {
      const names = listed(choice.ids.map((id) => NAMES[id]));
      return { title: choice.ids.length === NAMES.length ? m.raft_ask_all() : m.raft_ask_only({ names }) };
    }
    case 'steps':
      return { title: m.raft_ask_steps({ count: choice.steps.length, steps: listed(choice.steps) }) };
  }
}

function explanationWords({ position, explanation: { reason } }: Question): string {
  // In Figure 8, the one general who lacks the leader's first entry. Stored questions name only the leader.
  const firsts = positionAfter(position.moves).generals.map(({ log }) => termAt(log, 1));
  const rival = NAMES[firsts.findIndex((term) => term !== firsts[reason.who])] ?? '';
  return messageFor(`raft_because_${reason.code}`, { who: NAMES[reason.who], rival });
}

const presenter: Presenter<PosedQuestion, Question, Misconception> = {
  Position,
  names: NAMES,
  questionWords,
  optionFace: (_question, option) => faceOf(option),
  explanationWords,
  misconceptionWords: (misconception) => messageFor(`raft_belief_${misconception}`),
};

export default presenter;
