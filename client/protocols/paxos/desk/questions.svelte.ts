/** What a general is asked about the time that they have accepted: whether it is chosen, and then whether it will win. */
import { isContested } from '#shared/engine/game/mode.ts';
import type { Prediction } from '#shared/engine/room/events.ts';
import type { Pair } from '#shared/protocols/paxos/letters.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import type { DeskProps } from '#client/game/seat/desk-props.ts';
import type { Offer } from '#client/game/seat/offer.ts';
import { m } from '#messages';
import { hasSeenIdea, markIdeaSeen } from '../experience.ts';
import { isOvertaken, openQuestion } from './general.ts';
import type { DeskPrompt } from './prompt.ts';

interface Source {
  readonly prompt: Pick<DeskPrompt, 'view' | 'detail'>;
  readonly props: Pick<DeskProps, 'room'>;
}

const ANSWERS = [
  ['yes', m.desk_quiz_yes, m.desk_quiz_not_yes],
  ['no', m.desk_quiz_no, m.desk_quiz_not_no],
  ['unknown', m.desk_quiz_unknown, m.desk_quiz_right],
] as const;

/** The comment on any answer, if a letter has settled the quiz since it was posed. */
function settledComment(view: PlayerView, posed: Pair): (() => string) | undefined {
  const [value] = view.knowledge.told.keys();
  if (value !== undefined) return () => m.desk_quiz_told({ value });
  return isOvertaken(view, posed) ? m.desk_quiz_overtaken : undefined;
}

const isOver = ({ order, ends }: PlayerView): boolean => order !== undefined || ends !== null;

export class GeneralsQuestions {
  readonly #source: Source;
  readonly #hasAnsweredBefore = hasSeenIdea('question');
  #posed: Pair | null = null;
  /** The comment on the quiz's answer, or `read` once the general has put that away. */
  #answered = $state.raw<(() => string) | 'read' | null>(null);
  /** The guess that this page has sent, which the room doesn't echo. */
  #sentGuess = $state.raw<Prediction | null>(null);

  /** The proposal that the quiz is about. No letter withdraws the quiz, but accepting another time does. */
  readonly quiz = $derived.by((): Pair | null => {
    const { view, detail } = this.#source.prompt;
    const isCoached = isContested(view.header) && detail === 'verdicts';
    if (!isCoached || this.#hasAnsweredBefore || this.#answered !== null) return null;
    this.#posed = openQuestion(view) ?? this.#posed;
    return isOver(view) || view.down || view.notebook.accepted?.value !== this.#posed?.value ? null : this.#posed;
  });

  /** It takes the quiz's place, and the guess waits for it, so that it can't be read as the answer to anything else. */
  readonly comment = $derived.by(() =>
    typeof this.#answered === 'function' && !isOver(this.#source.prompt.view) ? this.#answered() : null,
  );

  /** Null unless the room takes this player's guess. */
  readonly #predictions = $derived.by(() => {
    const room = this.#source.props.room?.view;
    return room?.you.role === 'player' ? room.predictions : null;
  });

  readonly guess = $derived.by(
    () => this.#predictions?.find(({ seat }) => seat === this.#source.prompt.view.seat) ?? this.#sentGuess,
  );

  /** The time that a guess would be about. There is nothing left to guess once the general has been told. */
  readonly guessable = $derived.by(() => {
    const { view } = this.#source.prompt;
    if (this.#predictions === null || this.guess !== null || (this.quiz ?? this.comment) !== null) return null;
    return isOver(view) || view.down || view.knowledge.told.size > 0 ? null : (view.notebook.accepted?.value ?? null);
  });

  constructor(source: Source) {
    this.#source = source;
  }

  get answers(): readonly Offer[] {
    const { quiz } = this;
    if (quiz === null) return [];
    return ANSWERS.map(([key, title, comment]) => ({
      key,
      title: title(),
      onpress: () => {
        markIdeaSeen('question');
        this.#answered = settledComment(this.#source.prompt.view, quiz) ?? comment;
      },
    }));
  }

  get dismissal(): Offer {
    return { key: 'read', title: m.got_it(), onpress: () => (this.#answered = 'read') };
  }

  get guesses(): readonly Offer[] {
    const value = this.guessable;
    if (value === null) return [];
    return [true, false].map((stands) => ({
      key: stands ? 'stands' : 'falls',
      title: stands ? m.guess_yes() : m.guess_no(),
      onpress: () => {
        this.#sentGuess = { value, stands };
        void this.#source.props.room?.arrange({ type: 'predict', value, stands });
      },
    }));
  }
}
