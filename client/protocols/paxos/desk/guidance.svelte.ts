/** What a desk tells its player: the task, the status line, praise for a right decision, and hints on request. */
import { onDestroy } from 'svelte';
import { lessons } from '#shared/protocols/paxos/lessons/lessons.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import type { RuleId } from '#shared/protocols/paxos/rules.ts';
import type { StepwiseHelp } from '#client/game/seat/PlayerBoard.svelte';
import { noteAnswerShown, wasRightFirstTry } from '#client/learning/lessons/choices.ts';
import { PolledValue } from '#client/ui/parts/ticking.svelte.ts';
import { sceneTitle } from '#client/ui/words/story.ts';
import { noteCoach } from '../experience.ts';
import { helpWords, whyRightWords } from '../lessons/decision-words.ts';
import { lessonTaskWords, secretOrderWords } from '../lessons/next-step.ts';
import { MasteryTracker } from '../lessons/practice.ts';
import type { DeskModel } from './desk-model.svelte.ts';
import { isReading, replyProgressOf } from './general.ts';
import { statusLineOf } from './line.ts';
import { officerStepsOf } from './officer.ts';

export class DeskGuidance {
  /** In this battle, the referee either warns of mistakes or has stopped doing so. */
  readonly isCoachable: boolean;

  readonly #model: DeskModel;
  readonly #practice: MasteryTracker;
  readonly #clock: PolledValue;
  readonly #hasCoachChanged: boolean;
  /** The explanation of why the last decision was right. It is shown only while `#moment` is unchanged. */
  #praised = $state.raw<{ words: string; type: PlayerCommand['type']; moment: string } | null>(null);
  /** The situation in which the player asked to be shown the move. */
  #shownIn = $state<string | null>(null);
  #isDestroyed = false;

  /** Create it during component initialisation. */
  constructor(model: DeskModel) {
    const { play, props, isContested, isLive } = model;
    const { header } = play;
    this.#model = model;
    this.#clock = new PolledValue(() => model.props.now());
    this.#practice = new MasteryTracker(play);
    this.isCoachable = isContested && (header.level === 'coached' || header.uncoached === true);
    this.#hasCoachChanged = isLive && this.isCoachable && !props.isMirror && noteCoach(header);
    onDestroy(() => (this.#isDestroyed = true));
  }

  /** What the player is trying to achieve in a lesson or a scene. */
  get task(): string | null {
    const { play, props, here, prompt } = this.#model;
    const { header, view } = play;
    if (here.part?.breaks) return secretOrderWords(here.part.breaks as RuleId, view, prompt.cast);
    if (props.lesson) return lessonTaskWords(props.lesson, view);
    return header.story === undefined ? null : sceneTitle(header.story);
  }

  /** How far a general has got with an answer. A lesson that is played alone explains its own steps, and an exam explains none. */
  readonly progress = $derived.by(() => {
    const { play, props, here, drafts, isOneTap, isReplay } = this.#model;
    if (isOneTap || isReplay || play.header.level === 'exam' || (props.lesson && !here.company)) return null;
    return replyProgressOf(play.view, this.#model.letter, drafts);
  });

  /** The move that a hint points at. */
  readonly shown = $derived.by(() => {
    const { situation, step } = this.#model;
    return this.#shownIn === `${situation} ${step.move?.type}` ? step.move : null;
  });

  readonly #isReading = $derived.by(() => {
    const { play, letter, isGeneral, isLive } = this.#model;
    return isGeneral && isLive && isReading(play.view, letter, this.#clock.now);
  });

  readonly praise = $derived.by(() =>
    this.#praised?.moment === this.#moment && !this.#model.isContested ? this.#praised.words : '',
  );
  readonly #isQuiet = $derived.by(() => this.#model.timeouts.quietSeconds !== null && this.#model.letter === null);

  readonly line = $derived.by(() => {
    const { asides, prompt, letter } = this.#model;
    return (
      asides.line(letter !== null) ??
      statusLineOf(prompt, {
        letter,
        progress: this.progress,
        praise: this.praise,
        hasCoachChanged: this.#hasCoachChanged,
        isQuiet: this.#isQuiet,
        isReading: this.#isReading,
      })
    );
  });

  /** A premature move gets the same hints as one that is due, or the hint button would reveal which it is. */
  readonly #hints = $derived.by(() => {
    const { play, prompt, step, isGeneral, isPaxos } = this.#model;
    if (step.help !== null || isGeneral || !isPaxos || play.header.level === 'exam') return step.help;
    const steps = officerStepsOf(prompt);
    return steps.includes('propose') ? helpWords('accept') : steps.includes('announce') ? helpWords('claim') : null;
  });

  readonly help = $derived.by((): StepwiseHelp | null => {
    const { play, retry, step } = this.#model;
    if (retry) return retry.next ? null : (retry.help ?? null);
    const { move } = step;
    const show = play.header.level === 'guided' && move ? (isSent: boolean): void => this.#show(move, isSent) : null;
    return this.#hints && { steps: this.#hints, show };
  });

  noteObjection(command: PlayerCommand): void {
    this.#practice.missed(command);
  }

  noteMove(command: PlayerCommand): void {
    const { play, here } = this.#model;
    const { header, view } = play;
    this.#practice.done(command);
    // The server may confirm a game's last move after dawn has replaced the desk, whose state can't be read any more.
    if (this.#isDestroyed) return;
    const isPraised = header.level !== 'exam' && wasRightFirstTry(lessons, here.decisions, header.id, view, command);
    // One tap sends a proof and then its announcement, so keep the praise for the proof.
    const kept = command.type === 'announce' && this.#praised?.type === 'claim' ? this.#praised.words : '';
    const words = isPraised ? whyRightWords(command, view) : kept;
    this.#praised = { words, type: command.type, moment: this.#moment };
  }

  /** Changes with a general's next move. For an officer, it also does when a letter arrives or the desk asks for something else. */
  get #moment(): string {
    const { play, step, isGeneral } = this.#model;
    if (isGeneral) return [play.view.sent.length, play.view.order].join(' ');
    return [play.view.received.size, play.view.sent.length, step.waits ? '' : step.words].join(' ');
  }

  #show(move: PlayerCommand, isSent: boolean): void {
    const { play, here, situation } = this.#model;
    this.#shownIn = `${situation} ${move.type}`;
    if (isSent) return;
    this.#practice.shown();
    noteAnswerShown(lessons, here.decisions, play.header.id, play.view, move);
  }
}
