/** A player who knows the rules of SPEC.md and the answers to the questions, and chooses every move from the page alone. */
import type { Locator, Page } from '@playwright/test';
import type { Lesson } from '../../../shared/lessons/lesson.ts';
import { quorumOf, type Seat } from '../../../shared/game/seats.ts';
import { expect } from '../fixtures.ts';
import { writeAnswer } from './general.ts';
import { optionsOn, pressAway, rightOption, verdictOn } from './lesson.ts';
import type { Person } from './person.ts';

/** More than any lesson needs. */
const MOST_MOVES = 60;

type Pair = readonly [n: number, time: string];

interface Reply {
  readonly kind: 'ok' | 'accepted';
  /** The acceptance that the reply reports or confirms. */
  readonly pair: Pair | null;
}

/** The page must have been opened after `recordGame`. */
export class RuleFollower {
  /** The presses so far that were neither a decision, an answer nor part of a protocol letter. The first was Start. */
  readonly routine = ['Start'];
  readonly #person: Person;
  readonly #page: Page;
  readonly #lesson: Lesson;
  readonly #seat: Seat;

  constructor(person: Person, lesson: Lesson, seat: Seat) {
    this.#person = person;
    this.#page = person.page;
    this.#lesson = lesson;
    this.#seat = seat;
  }

  /** Plays until the verdict is shown. */
  async play(): Promise<void> {
    const page = this.#page;
    const desk = page.locator('.desk');
    const form = (name: string | RegExp): Locator => desk.getByRole('form', { name });
    const button = (name: RegExp): Locator => desk.getByRole('button', { name, disabled: false });
    const moves: readonly (readonly [cue: Locator, move: (cue: Locator) => Promise<void>])[] = [
      [optionsOn(page), () => this.#answerQuestion()],
      [button(/^(Open the letter|Continue$|(Claim|Announce|Attack at) \d)/), (cue) => this.#pressRoutine(cue)],
      [button(/^Seal and reply$/), (cue) => this.#reply(cue)],
      [form(/^(Announce a time|Your army’s order|Dawn is near)/), (cue) => this.#sendSuggestedTime(cue)],
      [form('Write a letter'), (cue) => this.#write(cue)],
      [desk.getByRole('group', { name: 'Letter type' }), (cue) => this.#chooseKind(cue)],
    ];
    const anything = moves.reduce((all, [cue]) => all.or(cue), verdictOn(page));
    for (let made = 0; made < MOST_MOVES; made += 1) {
      await anything.first().waitFor();
      const shown = await Promise.all(moves.map(([cue]) => cue.first().isVisible()));
      const [cue, move] = moves[shown.indexOf(true)] ?? [];
      if (cue !== undefined) await move?.(cue.first());
      else if (await verdictOn(page).isVisible()) return;
    }
    await expect(verdictOn(page)).toBeVisible();
  }

  async #pressRoutine(button: Locator): Promise<void> {
    this.routine.push((await button.innerText()).trim());
    await pressAway(button);
  }

  async #answerQuestion(): Promise<void> {
    const dialog = this.#page.getByRole('dialog');
    await (await rightOption(this.#page)).click();
    await expect(dialog.getByText('Correct.', { exact: true })).toBeVisible();
    await this.#pressRoutine(dialog.getByRole('button', { name: 'Continue' }));
  }

  /** An announcement or an order. In a game of announcements alone, these are the protocol. */
  async #sendSuggestedTime(form: Locator): Promise<void> {
    const time = form.getByRole('group', { name: 'Suggested times' }).getByRole('button').first();
    const seal = form.getByRole('button', { name: /^(Seal and send|Give the order)$/ });
    if (this.#lesson.letters !== 'announcements') this.routine.push(await time.innerText(), await seal.innerText());
    await time.click();
    await pressAway(seal);
  }

  /** A general's reply to the open request. */
  async #reply(seal: Locator): Promise<void> {
    const words = await this.#page.getByRole('article').getByRole('heading').innerText();
    const [, kind, given, time = ''] = /(prepare|accept) #(\d+)(?:, (\d\d:\d\d))?/.exec(words) ?? [];
    const n = Number(given);
    const promised = Number(/\d+/.exec(await this.#notebookEntry('Promised number'))?.[0] ?? 0);
    const raised = n > promised ? { promised: n } : {};
    if (n < promised) await writeAnswer(this.#person, {}, { rejected: promised });
    else if (kind === 'accept') await writeAnswer(this.#person, { ...raised, accepted: [n, time] }, { accepted: true });
    else
      await writeAnswer(this.#person, raised, { ok: pairIn(await this.#notebookEntry('Accepted time')) ?? 'nothing' });
    await pressAway(seal);
  }

  /** Without the entries that are struck out. */
  async #notebookEntry(name: string): Promise<string> {
    const line = this.#page.getByRole('group', { name, exact: true });
    return (await line.locator('.written > span').allInnerTexts()).join('');
  }

  async #chooseKind(kinds: Locator): Promise<void> {
    const replies = await this.#replies();
    const isPromised = replies.filter(({ kind }) => kind === 'ok').length >= quorumOf(this.#lesson.armies);
    const kind = this.#proven(replies) !== null ? 'claim' : isPromised ? 'accept' : 'prepare';
    await kinds.getByRole('radio', { name: new RegExp(`^${kind}`) }).click();
  }

  async #write(form: Locator): Promise<void> {
    if (await form.getByRole('group', { name: 'Your numbers' }).isVisible()) await this.#chooseNumber(form);
    else if (await form.getByRole('group', { name: 'Suggested times' }).isVisible()) await this.#chooseTime(form);
    else await this.#attachProof(form);
    const seal = form.getByRole('button', { name: /^(Seal and send|Submit claim)/ });
    await pressAway(seal);
  }

  /** Keeps a number that the lesson has filled in. Of the choices, only the first can be too low. */
  async #chooseNumber(form: Locator): Promise<void> {
    if ((await form.getByLabel('Number', { exact: true }).inputValue()) !== '') return;
    await form.getByRole('group', { name: 'Your numbers' }).getByRole('button').nth(1).click();
  }

  /** The time that a secret order demands, or the highest-numbered report, or else its own wish. */
  async #chooseTime(form: Locator): Promise<void> {
    const secret = await this.#page.getByRole('note', { name: 'Your secret order' }).allInnerTexts();
    const reports = (await this.#replies()).flatMap(({ pair }) => (pair === null ? [] : [pair]));
    const time = /send (\d\d:\d\d)/.exec(secret.join())?.[1] ?? reports.sort(([a], [b]) => b - a)[0]?.[1] ?? '';
    await form.getByRole('group', { name: 'Suggested times' }).getByRole('button', { name: time }).first().click();
  }

  async #attachProof(form: Locator): Promise<void> {
    const [n, time] = this.#proven(await this.#replies()) ?? [];
    const letters = await form.getByRole('checkbox', { name: `#${n}, ${time}` }).all();
    for (const letter of letters) await letter.check();
    const isDecision = this.#lesson.decisions?.some(({ by, act }) => by === this.#seat && act === 'claim') === true;
    if (!isDecision) this.routine.push(...letters.map(() => 'Attach'), 'Submit claim');
  }

  /** The proposal that a majority has accepted, as far as these replies show. */
  #proven(replies: readonly Reply[]): Pair | null {
    const votesFor = (pair: Pair): number => replies.filter((one) => one.pair?.join() === pair.join()).length;
    return replies.find(({ pair }) => pair !== null && votesFor(pair) >= quorumOf(this.#lesson.armies))?.pair ?? null;
  }

  /** The promises and acceptances of the newest round. */
  async #replies(): Promise<readonly Reply[]> {
    const list = this.#page.getByRole('list', { name: /^Replies to/ });
    return (await list.getByRole('listitem').allInnerTexts()).flatMap((line): Reply[] => {
      const kind = /: (ok|accepted) #/.exec(line)?.[1];
      return kind === 'ok' || kind === 'accepted' ? [{ kind, pair: pairIn(line) }] : [];
    });
  }
}

function pairIn(text: string): Pair | null {
  const [, n, time] = /#(\d+), (\d\d:\d\d)/.exec(text) ?? [];
  return time === undefined ? null : [Number(n), time];
}
