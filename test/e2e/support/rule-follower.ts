/** A player who knows the rules of SPEC.md and the answers to the questions, and chooses every move from the page alone. */
import type { Page } from '@playwright/test';
import { quorumOf } from '#shared/engine/game/seats.ts';
import type { Lesson } from '#shared/learning/lessons/lesson.ts';
import { expect } from '../fixtures.ts';
import { accept, promise, refuse, type Pair } from './general.ts';
import { optionsOn, pressAway, questionOn, rightOption, verdictOn } from './lesson.ts';
import type { Person } from './person.ts';

/** More than any lesson needs. */
const MAX_MOVES = 60;

/** What the page shows at one moment. */
interface Sight {
  readonly line: string;
  /** The `data-move` of each stamp that can be pressed. */
  readonly moves: readonly string[];
  readonly rounds: readonly Round[];
}

interface Round {
  readonly n: number;
  readonly head: string;
  /** What each promise says. */
  readonly promises: readonly string[];
  readonly acceptances: number;
}

type Move = () => Promise<void>;

/** The page must have been opened after `recordGame`. */
export class RuleFollower {
  /** The presses so far that were neither an answer nor a step of the protocol. The first was Start. */
  readonly routine = ['Start'];
  readonly #person: Person;
  readonly #page: Page;
  readonly #quorum: number;

  constructor(person: Person, lesson: Lesson) {
    this.#person = person;
    this.#page = person.page;
    this.#quorum = quorumOf(lesson.armies);
  }

  /** Plays until the verdict is shown. */
  async play(): Promise<void> {
    for (let made = 0; made < MAX_MOVES; made += 1) {
      let move = null as Move | null;
      const isDue = async (): Promise<boolean> => (move = await this.#due()) !== null || this.#isOver();
      await expect.poll(isDue, { intervals: [100], message: 'a move is due' }).toBe(true);
      if (move === null) return;
      await move();
    }
    await expect(verdictOn(this.#page)).toBeVisible();
  }

  #isOver(): Promise<boolean> {
    return verdictOn(this.#page).isVisible();
  }

  /** Null while the rules say to wait, whatever the desk offers. */
  async #due(): Promise<Move | null> {
    if (await optionsOn(this.#page).first().isVisible()) return () => this.#answerQuestion();
    if (await this.#person.stamp('Refuse').isVisible()) return () => this.#reply();
    const sight = await this.#page.evaluate(look);
    const { line, moves, rounds } = sight;
    const offers = (start: string): boolean => moves.some((one) => one.startsWith(start));
    const proven = timeIn(rounds.findLast(({ acceptances }) => acceptances >= this.#quorum)?.head ?? '');
    const promised = rounds.findLast(({ n, promises }) => promises.length >= this.#quorum && offers(`propose ${n} `));
    if (offers('order')) return () => this.#order(line, proven);
    if (offers('tell') && /Tell the other army|Send the time back/.test(line)) return () => this.#tell();
    if (offers(`prove ${proven}`)) return () => this.#stamp(`prove ${proven}`);
    if (promised !== undefined) return () => this.#propose(promised);
    return offers('ask') || offers('again') ? () => this.#ask(sight) : null;
  }

  #stamp(move: string): Promise<void> {
    return this.#person.move(this.#person.desk.locator(`[data-move="${move}"], [data-move="${move} and attack"]`));
  }

  async #answerQuestion(): Promise<void> {
    const question = questionOn(this.#page);
    await expect(optionsOn(this.#page).last()).toBeInViewport({ ratio: 0.9 });
    await (await rightOption(this.#page)).click();
    await expect(question.getByText('Correct.', { exact: true })).toBeVisible();
    this.routine.push('Continue');
    await pressAway(question.getByRole('button', { name: 'Continue' }));
  }

  /** A general's reply to the open request. */
  async #reply(): Promise<void> {
    const { desk } = this.#person;
    const letter = await this.#person.letter.innerText();
    const [promisedLine = '', acceptedLine = ''] = await desk.locator('.entry').allInnerTexts();
    const n = numberIn(letter);
    const promised = numberIn(promisedLine);
    const proposal = pairIn(letter);
    if (n < promised) await refuse(this.#person);
    else if (proposal === null) await promise(this.#person, n, pairIn(acceptedLine));
    else await accept(this.#person, ...proposal, { raises: n > promised });
  }

  /** The time that the desk names, or else the one that was announced or proven, or else the only one. */
  async #order(line: string, proven: string | undefined): Promise<void> {
    const named = /(?:step in:|Order your army to) attack at (\d\d:\d\d)/.exec(line)?.[1];
    const time = named ?? (await this.#announced()) ?? proven ?? '';
    const name = line.includes('Order your army to stay in camp') ? 'Stay in camp' : `Attack at ${time}`;
    this.routine.push(name);
    await this.#person.move(this.#person.desk.getByRole('button', { name }).first());
  }

  /** In a game of announcements alone. */
  async #tell(): Promise<void> {
    const name = `we attack at ${(await this.#announced()) ?? ''}`;
    await this.#person.move(this.#person.desk.getByRole('button', { name }).first());
  }

  /** Of the numbers on the desk, only the first can be too low, and only once a letter has been sent. */
  async #ask({ moves, rounds }: Sight): Promise<void> {
    if (moves.includes('again')) await this.#person.press(this.#person.stamp('Ask again'));
    await this.#person.move(this.#person.stamp(/^Ask with/).nth(rounds.length === 0 ? 0 : 1));
  }

  /** The time that a secret order demands, or the highest-numbered report, or else its own wish. */
  async #propose({ n, promises }: Round): Promise<void> {
    const secret = await this.#page.getByText('For your eyes only').allInnerTexts();
    const [highest] = promises.toSorted((a, b) => numberIn(b) - numberIn(a));
    const wish = await this.#page.getByRole('banner').textContent();
    await this.#stamp(`propose ${n} ${timeIn([...secret, highest, wish].join())}`);
  }

  /** An announcement lies on the desk, or is pinned to a board without a table. */
  async #announced(): Promise<string | undefined> {
    const letters = this.#page.getByText(/^we attack at \S+, from|^\S+ is chosen\. We attack/);
    return timeIn((await letters.allTextContents()).join());
  }
}

/** Runs in the page. */
function look(): Sight {
  const stamps = document.querySelectorAll<HTMLElement>('.seat .controls:not([aria-busy=true]) [data-move]:enabled');
  return {
    line: document.querySelector('.seat .desk h2')?.textContent ?? '',
    moves: [...stamps].map(({ dataset }) => dataset['move'] ?? ''),
    rounds: [...document.querySelectorAll<HTMLElement>('.seat tr[data-round]')].map((row) => ({
      n: Number(row.dataset['round']),
      head: row.querySelector('th b')?.textContent ?? '',
      promises: [...row.querySelectorAll('.cell.promised .full')].map(({ textContent }) => textContent),
      acceptances: row.querySelectorAll('.cell.accepted').length,
    })),
  };
}

const numberIn = (text: string): number => Number(/#(\d+)/.exec(text)?.[1] ?? 0);

const timeIn = (text: string): string | undefined => /\d\d:\d\d/.exec(text)?.[0];

function pairIn(text: string): Pair | null {
  const [, n, time] = /#(\d+)(?:: attack at)?\s(\d\d:\d\d)/.exec(text) ?? [];
  return time === undefined ? null : [Number(n), time];
}
