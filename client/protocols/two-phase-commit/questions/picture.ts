import type { PlayerSnapshot, MoveSource } from '#shared/class/evidence/evidence.ts';
import type { PlayerCommand } from '#shared/protocols/two-phase-commit/events.ts';
import type { LetterKind, Notebook, NotebookState } from '#shared/protocols/two-phase-commit/letters.ts';
import { outline } from '#shared/protocols/two-phase-commit/outline.ts';
import type { Option, PosedQuestion, Prompt } from '#shared/protocols/two-phase-commit/questions/question.ts';
import { m } from '#messages';
import type { PictureEvent, OptionFace, QuestionPicture } from '#client/learning/questions/presenter.ts';
import { capitalised, listed } from '#client/ui/words/text.ts';
import { cast } from '../cast.ts';
import { kindHintWords, kindWords, meansWords, stateWords } from '../words.ts';

const faceOf = (kind: LetterKind) => ({ title: kindWords(kind), detail: kindHintWords(kind) });
const notebookLines = (state: NotebookState) => [{ label: m.tpc_notebook_state(), entry: stateWords(state) }];

/** What a form's key assumes, where a textbook might assume otherwise. */
const ASSUMPTIONS: Partial<Record<Prompt['form'], () => string>> = {
  // Many textbooks' coordinator aborts only after a no or a timeout.
  'officer-may': m.tpc_question_veto,
  // Under presumed abort, an abort needn't be logged.
  'answer-prepare': m.tpc_question_written,
  'answer-ask': m.tpc_question_written,
  'after-raid': m.tpc_question_written,
  'all-agreed': m.tpc_question_slow,
  'officer-committed': m.tpc_question_slow,
  'general-committed': m.tpc_question_slow,
  'which-protocol': m.tpc_question_paxos,
};

function settingOf({ prompt, position: { armies, seat, history, down } }: PosedQuestion): readonly string[] {
  return [
    m.tpc_question_you({ who: cast.label(seat), armies }),
    history.length === 0 ? m.tpc_question_no_letters() : undefined,
    down.length > 0 ? m.tpc_question_down({ who: listed(down.map(cast.label)) }) : undefined,
    ASSUMPTIONS[prompt.form]?.(),
  ].filter((sentence) => sentence !== undefined);
}

function summaryOf({ prompt, position: { history, notebook } }: PosedQuestion): readonly PictureEvent[] {
  const raidAt = history.findLastIndex(({ type }) => type === 'raid');
  const events = history.map((entry, index): PictureEvent => {
    if (entry.type === 'raid') return { title: m.tpc_question_raid(), detail: m.tpc_question_raid_forgets() };
    if (entry.type === 'sent') return { ...faceOf(entry.kind), to: entry.to };
    const { from, kind } = entry;
    return index < raidAt
      ? { title: kindWords(kind), detail: m.tpc_question_burnt(), from, burnt: true }
      : { ...faceOf(kind), from };
  });
  // The history has no entry for a timeout, so nothing else would say why a ready army has aborted.
  const hasGivenUp = prompt.form === 'answer-prepare' && notebook === 'aborted';
  return hasGivenUp ? [{ title: m.tpc_question_gave_up() }, ...events] : events;
}

export function pictureOf(question: PosedQuestion): QuestionPicture {
  const { armies, seat, history, notebook } = question.position;
  const last = history.at(-1);
  const isAnswering = question.prompt.form.startsWith('answer-') && last?.type === 'received';
  return {
    seat,
    far: outline.seats(armies).filter((other) => other !== seat),
    setting: settingOf(question),
    events: summaryOf(question),
    open: isAnswering ? { from: last.from, kind: kindWords(last.kind), words: meansWords(last.kind) } : null,
    notebook: notebookLines(notebook),
  };
}

export function pictureOfMove({ seat, command, letter, stopped }: MoveSource, held: PlayerSnapshot): QuestionPicture {
  const move = command as PlayerCommand;
  const sent = move.type === 'send' ? move.kind : move.type === 'answer' ? move.reply?.kind : undefined;
  const letters = [...held.letters, ...(letter ? [letter] : [])];
  return {
    seat,
    far: outline.seats(held.armies).filter((other) => other !== seat),
    setting: [m.marks_before()],
    events: letters.map(({ from, kind }) => ({ ...faceOf(kind as LetterKind), from })),
    aside: sent ? [{ ...faceOf(sent), caption: stopped ? m.marks_card_stopped() : m.marks_card_sent() }] : [],
    open: letter
      ? { from: letter.from, kind: kindWords(letter.kind), words: meansWords(letter.kind as LetterKind) }
      : null,
    notebook: notebookLines((held.notebook as Notebook).state),
  };
}

export function optionFace(_: PosedQuestion, option: Option): OptionFace {
  switch (option.kind) {
    case 'verdict':
      return { title: { yes: m.question_yes, no: m.question_no, unknown: m.question_unknown }[option.verdict]() };
    case 'decisions': {
      const [first, second] = option.decisions;
      if (first === undefined) return { title: m.tpc_question_may_neither() };
      if (second !== undefined) return { title: m.tpc_question_may_either() };
      return { title: first === 'commit' ? m.tpc_question_may_commit() : m.tpc_question_may_abort() };
    }
    case 'move': {
      const notebook = notebookLines(option.state);
      if (option.sends === null) return { title: m.tpc_question_send_nothing(), notebook };
      const { title: kind, detail } = faceOf(option.sends);
      return { title: capitalised(m.tpc_option_sends({ kind })), detail, notebook };
    }
    case 'protocols':
      if (option.commit) return { title: option.paxos ? m.tpc_question_both() : m.tpc_question_only_commit() };
      return { title: option.paxos ? m.tpc_question_only_paxos() : m.tpc_question_neither() };
  }
}
