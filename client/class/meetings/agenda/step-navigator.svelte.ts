/** Carries out the presses of Next and Back for the dashboard and the projector, from a pointer or from a clicker. */
import { onDestroy } from 'svelte';
import { on } from 'svelte/events';
import { pressedKey } from '#client/platform/browser/keyboard.ts';
import type { ClassModel } from '../../base/class-model.svelte.ts';
import { m } from '#messages';
import type { StepAction } from '../steps/step-views.ts';
import {
  backAction,
  endMeetingAction,
  endsGames,
  endsMeeting,
  nextAction,
  type MeetingContext,
} from './next-action.ts';

/** Games and meetings that have ended can't be brought back, so a press that ends them can be undone for this long. */
const HOLD_SECONDS = 5;
/** A press this soon after another is a double click or a bouncing key. Only slides may follow each other quickly. */
const SLIDE_GAP_MS = 250;
const STEP_GAP_MS = 600;

const pause = (milliseconds: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, milliseconds));

/** Whether the press only turns a page: a slide, a picture of a film, or a turning point. */
function isLight({ command, warning }: StepAction): boolean {
  if (typeof command === 'function') return true;
  return !warning && (command.type === 'slide' || (command.type === 'show-shot' && command.shot !== null));
}

/** Must be constructed during component initialisation. */
export class StepNavigator {
  /** The press that is about to end the games or the meeting, and the seconds left to undo it. */
  held = $state.raw<{ readonly press: StepAction; readonly seconds: number } | null>(null);
  /** True while the server is slow to answer the last press. */
  isWaiting = $state(false);
  #accepts = $state<'none' | 'light' | 'all'>('all');
  #presses = 0;
  readonly #model: ClassModel;
  readonly #meeting: () => MeetingContext | null;
  #onmove: () => void;

  /** `onmove` is called when a press of this page has moved the class on or back. */
  constructor(model: ClassModel, meeting: () => MeetingContext | null, onmove = (): void => undefined) {
    this.#model = model;
    this.#meeting = meeting;
    this.#onmove = onmove;
    // A held press no longer applies once another page has moved the class or rearranged the agenda.
    const agenda = $derived(meeting()?.view.agenda);
    const position = $derived(JSON.stringify([agenda?.at, agenda?.steps.map(({ id }) => id)]));
    $effect(() => {
      void position;
      this.held = null;
    });
    $effect(() => {
      if (this.held === null) return undefined;
      const { press, seconds } = this.held;
      const timer = setTimeout(() => {
        if (seconds > 1) this.held = { press, seconds: seconds - 1 };
        else this.#release();
      }, 1000);
      // A phone may freeze or discard a hidden page without asking, and without any further event.
      const listeners = [
        on(document, 'visibilitychange', () => document.hidden && this.#release()),
        on(window, 'pagehide', () => this.#release()),
        this.#askBeforeLeaving(),
      ];
      return () => {
        clearTimeout(timer);
        for (const remove of listeners) remove();
      };
    });
    onDestroy(() => {
      this.#onmove = () => undefined;
      this.#release();
    });
  }

  get next(): StepAction | null {
    const meeting = this.#meeting();
    return meeting && nextAction(meeting);
  }

  get end(): StepAction | null {
    const meeting = this.#meeting();
    return meeting && endMeetingAction(meeting);
  }

  get back(): StepAction | null {
    const meeting = this.#meeting();
    if (this.held !== null) return { name: m.plan_undo(), command: () => (this.held = null) };
    return meeting && backAction(meeting);
  }

  get isSettled(): boolean {
    return this.#accepts === 'all';
  }

  accepts(press: StepAction | null): press is StepAction {
    if (press === null) return false;
    if (this.held !== null) return typeof press.command === 'function';
    return this.#accepts === 'all' || (this.#accepts === 'light' && isLight(press));
  }

  /** `clicks` is a pointer's count of clicks in a row, which follows the user's own setting for a double click. */
  take(press: StepAction | null, clicks = 0): void {
    const meeting = this.#meeting();
    if (meeting === null || clicks === 2 || !this.accepts(press)) return;
    if (endsMeeting(press) || endsGames(meeting, press.command)) void this.#hold(press);
    else void this.#settle(press, this.#send(press));
  }

  /** Handles a key from a presentation clicker if it is in `keys`, which maps each key to a direction. */
  click(event: KeyboardEvent, keys: Readonly<Record<string, 'next' | 'back'>>): void {
    const way = keys[pressedKey(event)];
    if (way === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    if (!event.repeat) this.take(this[way]);
  }

  /** Starts the undo countdown. It first asks which section is meeting, as the user may leave before it ends. */
  async #hold(press: StepAction): Promise<void> {
    const hasQuestion = typeof press.command !== 'function' && this.#model.needsSittingFor(press.command);
    if (!hasQuestion || (await this.#model.askSitting())) this.held = { press, seconds: HOLD_SECONDS };
  }

  #release(): void {
    if (this.held === null) return;
    const { press } = this.held;
    this.held = null;
    const stopAsking = this.#askBeforeLeaving();
    void this.#settle(press, this.#send(press).finally(stopAsking));
  }

  /** Makes the browser ask before it closes or reloads the page, until the returned function is called. */
  #askBeforeLeaving(): () => void {
    return on(window, 'beforeunload', (event) => this.#model.trouble === null && event.preventDefault());
  }

  async #send({ command }: StepAction): Promise<void> {
    if (typeof command === 'function') return command();
    // End any debrief first, or its replay would cover whatever comes next.
    if (this.#model.debrief.cursor !== null) this.#model.debrief.finish();
    if ((await this.#model.teach(command)) === null) this.#onmove();
  }

  /** Ignores further presses until shortly after the server answers, so a second click can't hit a label that has just changed. */
  async #settle(press: StepAction, sent: Promise<void>): Promise<void> {
    const turn = ++this.#presses;
    this.#accepts = 'none';
    const slow = setTimeout(() => (this.isWaiting = true), STEP_GAP_MS);
    await Promise.all([sent, pause(SLIDE_GAP_MS)]);
    clearTimeout(slow);
    this.isWaiting = false;
    if (turn === this.#presses && isLight(press)) this.#accepts = 'light';
    await pause(STEP_GAP_MS - SLIDE_GAP_MS);
    if (turn === this.#presses) this.#accepts = 'all';
  }
}
