import type { PlayerSnapshot, MoveSource } from '#shared/class/evidence/evidence.ts';
import { replyFits, toReply } from '#shared/protocols/paxos/answer.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import { acceptorsOf, isAcceptor, proposersOf, type Seat } from '#shared/engine/game/seats.ts';
import { isRequest, type Letter, type Reply } from '#shared/protocols/paxos/letters.ts';
import type { Notebook } from '#shared/protocols/paxos/notebook.ts';
import type { Option, PosedQuestion, PaxosSeatPosition, Prompt } from '#shared/protocols/paxos/questions/question.ts';
import type { Line } from '#client/ui/board/Notebook.svelte';
import { m } from '#messages';
import type { PictureEvent, OptionFace, QuestionPicture } from '#client/learning/questions/presenter.ts';
import { messageFor } from '#client/ui/words/by-id.ts';
import { seatLabel } from '#client/ui/words/seats.ts';
import { ballotLabel, letterFaceOf, kindWords, pairSign, requestWords } from '../words/letters.ts';
import { promptWords } from './words.ts';

type Form = Prompt['form'];

/** Beyond this, a question about knowledge leaves out prepares and rejections, which say nothing about times. */
const MANY_CARDS = 7;
const ON_KNOWLEDGE: ReadonlySet<Form> = new Set(['is-chosen', 'is-open', 'has-accepted']);

export function pictureOf({ prompt, position }: PosedQuestion): QuestionPicture | null {
  if (prompt.form === 'two-generals') return null;
  const picture = pictureOfPosition(position, prompt.form);
  return { ...picture, setting: [...picture.setting, ...givensOf(prompt)] };
}

/** What the key depends on besides the letters. A form that tests the meaning of "chosen" doesn't define it. */
function givensOf(prompt: Prompt): readonly string[] {
  if (prompt.form === 'allowed-times') return [m.question_wish(prompt)];
  if (prompt.form.startsWith('duel-')) return [m.question_duel()];
  return prompt.form.startsWith('is-') ? [m.question_rivals(), m.question_chosen_means()] : [];
}

/** Shows as much of a position as a question of this form needs. */
export function pictureOfPosition(
  { armies, seat, letters, votes, notebook }: PaxosSeatPosition,
  form: Form,
): QuestionPicture {
  const whole = summaryOf(seat, letters, form);
  const isLong = ON_KNOWLEDGE.has(form) && whole.length > MANY_CARDS;
  const telling = letters.filter(({ kind }) => kind !== 'prepare' && kind !== 'reject');
  const isAnswering = form === 'report' || (notebook !== null && !ON_KNOWLEDGE.has(form));
  return {
    seat,
    far: isAcceptor(seat) ? proposersOf(armies) : acceptorsOf(armies),
    setting: [m.question_you({ who: seatLabel(seat), armies })],
    events: isLong ? summaryOf(seat, telling, form) : whole,
    aside: (isAcceptor(seat) ? [] : (votes ?? [])).map((vote) => ({
      caption: m.question_own_vote(),
      title: kindWords('accepted'),
      detail: pairSign(vote),
    })),
    open: isAnswering ? slipOf(letters.at(-1)) : null,
    notebook: notebook === null ? null : notebookLines(notebook),
  };
}

export function pictureOfMove({ seat, command, letter, stopped }: MoveSource, held: PlayerSnapshot): QuestionPicture {
  const answered = letter as Letter | undefined;
  const letters = [...(held.letters as readonly Letter[]), ...(answered ? [answered] : [])];
  const notebook = isAcceptor(seat) ? (held.notebook as Notebook) : null;
  const sent = letterIn(command as PlayerCommand, answered);
  return {
    ...pictureOfPosition({ armies: held.armies, seat, letters, votes: null, notebook }, 'must-reject'),
    setting: [m.marks_before()],
    aside:
      sent === null ? [] : [{ ...letterFaceOf(sent), caption: stopped ? m.marks_card_stopped() : m.marks_card_sent() }],
    open: slipOf(answered),
  };
}

/** The letter that a move sends, with only the fields that its card needs. */
function letterIn(move: PlayerCommand, answered: Letter | undefined): Letter | null {
  if (move.type === 'answer')
    return answered && move.reply && replyFits(move.reply, answered) ? toReply(move.reply, answered, '') : null;
  return 'to' in move ? ({ ...move, kind: move.type } as unknown as Letter) : null;
}

/** The same letter sent to several seats is one entry. */
function summaryOf(seat: Seat, letters: readonly Letter[], form: Form): readonly PictureEvent[] {
  const events: PictureEvent[] = [];
  for (const letter of letters) {
    const { title, detail } = letterFaceOf(letter);
    // When the question asks for a report, earlier promises must not show it.
    const face = form === 'report' && letter.kind === 'promise' ? { title } : { title, detail };
    const last = events.at(-1);
    if (letter.from !== seat) events.push({ ...face, from: letter.from });
    else if ('re' in letter || !last?.to || last.title !== title || last.detail !== detail) {
      events.push({ ...face, to: [letter.to] });
    } else events.splice(-1, 1, { ...face, to: [...new Set([...last.to, letter.to])] });
  }
  return events;
}

function slipOf(letter: Letter | undefined): QuestionPicture['open'] {
  if (letter === undefined || !isRequest(letter)) return null;
  return { from: letter.from, kind: kindWords(letter.kind), words: requestWords(letter) };
}

export function notebookLines({ promised, accepted }: Notebook): readonly Line[] {
  return [
    { label: m.notebook_promised(), entry: promised === 0 ? '' : ballotLabel(promised) },
    { label: m.notebook_accepted(), entry: accepted === null ? '' : pairSign(accepted) },
  ];
}

const stampWords = ({ kind }: Reply): string =>
  ({ promise: m.stamp_promise, accepted: m.stamp_accept, reject: m.stamp_refuse })[kind]();

/** The text of an in-game question and its answer. The wording is fixed, and the option's id is its value. */
export function inGameQuestionWords(topic: string, id: string): { question: string; answer: string } {
  const posed = { prompt: { form: topic } as Prompt };
  const option = topic === 'two-generals' ? { kind: 'certainty', after: id } : { kind: 'verdict', verdict: id };
  return { question: promptWords(posed.prompt), answer: optionFace(posed, { ...option, id } as Option).title };
}

export function optionFace({ prompt }: Pick<PosedQuestion, 'prompt'>, option: Option): OptionFace {
  switch (option.kind) {
    case 'verdict':
      // A bare "yes" would sound like "for all I know".
      if (prompt.form === 'is-open') return { title: messageFor(`question_open_${option.verdict}`) };
      return { title: { yes: m.question_yes, no: m.question_no, unknown: m.question_unknown }[option.verdict]() };
    case 'count':
      return { title: String(option.count) };
    case 'request': {
      const { n, value } = option;
      if (value === null) return { title: `${kindWords('prepare')} ${ballotLabel(n)}` };
      return { title: `${kindWords('accept')} ${pairSign({ n, value })}` };
    }
    case 'move':
      return { title: stampWords(option.reply), notebook: notebookLines(option.notebook) };
    case 'notebook':
      return { title: '', notebook: notebookLines(option.notebook) };
    case 'report':
      return {
        title: option.accepted === null ? m.face_no_report() : m.face_report({ pair: pairSign(option.accepted) }),
      };
    case 'time':
      return { title: prompt.form === 'allowed-times' ? m.question_only_time(option) : option.value };
    case 'any-time':
      return { title: m.question_any_time() };
    case 'no-time':
      return { title: prompt.form === 'allowed-times' ? m.question_no_time_yet() : m.question_no_time() };
    case 'certainty': {
      const words = {
        now: m.question_certain_now,
        'one-more': m.question_certain_one_more,
        many: m.question_certain_many,
        never: m.question_certain_never,
      };
      return { title: words[option.after]() };
    }
  }
}
