/**
 * A student's way through one puzzle: the attack, the repairs that they have tried, and the stage that they are at. The
 * browser remembers it, so a reload or a visit to the replay loses nothing.
 */
import type { Component, Snippet } from 'svelte';
import type { Puzzle, Rematch } from '#shared/learning/puzzles/part.ts';
import type { PuzzleId } from '#shared/learning/puzzles/puzzles.ts';
import { runSearch, searchForWin } from '#shared/learning/puzzles/search.ts';
import { recall, remember } from '../../platform/browser/storage.ts';
import { m } from '#messages';
import { progress } from '../progress/progress.svelte.ts';
import { keepSolution } from '../progress/solutions.ts';
import { changedPlanLines } from '../../ui/parts/plan-sections.ts';
import { PuzzleAttack } from './attempt.svelte.ts';
import type { PuzzleKit, MovePrediction } from './kit.ts';

/** The stage in which a repair awaits the student's prediction, or a wrong repair is shown to fail. */
interface Repairing {
  readonly step: 'predict' | 'trial';
  readonly repair: string;
}

/** `old-attack` replays an earlier puzzle's attack, and `end` is the summary. */
export type PuzzleStage = 'old-attack' | 'attack' | 'choose' | Repairing | 'end' | 'interlude';

/** A prediction about the move that leads to the position at this index. */
type Asked = MovePrediction & { readonly at: number };

export type PredictionResult = Asked & { readonly isRight: boolean };

interface Trial extends Rematch<object> {
  readonly challenge: object;
  /** The lines that the repair has changed. */
  readonly added: readonly string[];
  /** Where the film waits with its verdict, unless the attack still works. */
  readonly stopAt: number | undefined;
}

function recalled(id: string): Readonly<Record<'stage' | 'moves' | 'tried', string>> {
  const [stage = '', moves = '', tried = ''] = (recall(`puzzle:${id}`) ?? '').split(' ');
  return { stage, moves, tried };
}

export class PuzzleRun {
  readonly kit: PuzzleKit;
  readonly id: PuzzleId;
  readonly puzzle: Puzzle;
  readonly attempt: PuzzleAttack;
  /** The student is only reading the summary of an unfinished puzzle, so nothing is stored. */
  readonly isPreview: boolean;
  stage = $state.raw<PuzzleStage>('attack');
  /** Whether the move count is compared with the par. It is only for a student who returns to a finished puzzle. */
  isScored = $state(false);
  tried = $state.raw<readonly string[]>([]);
  /** The index of the option that the student has just predicted. */
  #picked = $state<number | null>(null);
  /** The student has just picked a repair, so its film plays. Otherwise the summary opens at its verdict. */
  isJustRepaired = $state(false);

  /** Continues where the student was. A finished puzzle opens at its summary, and a trial at the choice of repairs. */
  constructor(kit: PuzzleKit, id: PuzzleId, atSummary = false) {
    this.kit = kit;
    this.id = id;
    this.puzzle = kit.model.puzzle(id);
    const { stage, moves, tried } = recalled(id);
    const isDone = progress.isDone(id);
    const isOver = stage === 'end' || stage === 'interlude';
    this.isPreview = atSummary && !isDone;
    this.isScored = isDone;
    this.attempt = PuzzleAttack.after(kit, this.puzzle, moves.split('.'), kit.headStart?.(id));
    this.tried = this.puzzle.flaw?.repairs.filter((repair) => tried.split('.').includes(repair)) ?? [];
    // The puzzle was finished, but the student has since cleared their progress.
    if (isOver && !isDone) this.begin();

    const mayRepair = this.attempt.isWon || isDone || this.puzzle.repeats !== undefined;
    if (atSummary || (isOver && isDone)) this.stage = 'end';
    else if (stage === 'choose' && mayRepair) this.stage = 'choose';
    else if (stage !== 'attack') this.showAttack();
  }

  get rule(): string | undefined {
    return this.puzzle.flaw?.line;
  }

  get isRepaired(): boolean {
    return this.tried.some((repair) => repair === this.puzzle.flaw?.right);
  }

  get Interlude(): Component<{ children: Snippet }> | undefined {
    return this.puzzle.flaw === null ? undefined : this.kit.interludeAfter?.(this.puzzle.flaw.right);
  }

  /** The student's own win, here or in the puzzle that this one repeats. */
  get ownWin(): PuzzleAttack | null {
    const { kit, puzzle, attempt } = this;
    if (attempt.isWon) return attempt;
    const old =
      puzzle.repeats === undefined ? null : PuzzleAttack.after(kit, puzzle, recalled(puzzle.repeats).moves.split('.'));
    return old?.isWon ? old : null;
  }

  /** A winning attack, with its prologue: the student's own, or else the shortest. */
  get attack(): readonly object[] {
    const { kit, puzzle, ownWin } = this;
    if (ownWin !== null) return ownWin.allMoves;
    const found = runSearch(searchForWin(kit.model, puzzle));
    return new PuzzleAttack(kit, puzzle, found.kind === 'win' ? found.moves : []).allMoves;
  }

  trial(repair: string): Trial {
    const { kit, puzzle } = this;
    const challenge = kit.model.repaired(puzzle, repair);
    const added = changedPlanLines(kit.planOf(puzzle), kit.planOf(challenge));
    const rematch = kit.model.rematch(puzzle, this.attack, challenge);
    // A wrong repair's film ends with the attack. Playing on would pick one order of delivery, which might make it look safe.
    const playsOn = repair === puzzle.flaw?.right || kit.isAboutProgress?.(puzzle) === true;
    const positions = playsOn ? rematch.positions : rematch.positions.slice(0, rematch.attackEnds + 1);
    const stopAt = rematch.isBroken ? undefined : Math.min(rematch.turnsAt, positions.length - 1);
    return { ...rematch, positions, challenge, added, stopAt };
  }

  /** Asks about the last move before the verdict that puts the plan to the test, or else about the whole attack. */
  prediction(repair: string): Asked {
    const { challenge, positions, isBroken, stopAt } = this.trial(repair);
    for (let at = stopAt ?? positions.length - 1; at > 0; at -= 1) {
      const prediction = this.kit.predictionOf(challenge, positions.slice(0, at + 1), at === stopAt);
      if (prediction !== null) return { ...prediction, at };
    }
    const works = m.puzzle_predict_works();
    const stopped = m.puzzle_predict_stopped();
    return {
      at: 0,
      question: m.puzzle_predict_attack(),
      options: [works, stopped],
      answer: isBroken ? works : stopped,
      outcome: isBroken ? m.puzzle_attack_works() : '',
    };
  }

  guess(repair: string): PredictionResult | undefined {
    if (this.#picked === null) return undefined;
    const prediction = this.prediction(repair);
    return { ...prediction, isRight: prediction.options[this.#picked] === prediction.answer };
  }

  /** Starts a new attack by hand. The repairs are then a fresh choice too. */
  begin(): void {
    this.attempt.undo(this.attempt.moves.length);
    this.tried = [];
    this.isScored = progress.isDone(this.id);
    this.stage = 'attack';
  }

  showAttack(): void {
    this.stage = this.puzzle.repeats === undefined || this.attempt.isWon ? 'attack' : 'old-attack';
  }

  pick(repair: string): void {
    if (this.kit.asksPrediction?.(this.id) === false) this.predict(repair, null);
    else this.stage = { step: 'predict', repair };
  }

  /** Replays the attack against the repair, now that the student has picked this option of its prediction, if it has one. */
  predict(repair: string, option: number | null): void {
    if (!this.tried.includes(repair)) this.tried = [...this.tried, repair];
    if (repair === this.puzzle.flaw?.right) this.finish();
    else this.stage = { step: 'trial', repair };
    this.#picked = option;
    this.isJustRepaired = true;
  }

  finish(): void {
    this.markDone();
    this.#picked = null;
    this.isJustRepaired = false;
    this.stage = 'end';
  }

  markDone(): void {
    progress.finish(this.id, this.attempt.isWon ? { fewest: this.attempt.moves.length } : {});
  }

  save(): void {
    if (this.isPreview) return;
    const { ownWin } = this;
    if (ownWin !== null) keepSolution(this.id, ownWin.moveIds.join('.'));
    const stage = typeof this.stage === 'object' ? 'choose' : this.stage;
    remember(`puzzle:${this.id}`, [stage, this.attempt.saved, this.tried.join('.')].join(' '));
  }
}
