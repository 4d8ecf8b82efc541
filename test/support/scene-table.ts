/** A scene that a test plays move by move. After each move, the game runs on until it needs a person. */
import type { Actor, ChooseCommand } from '#shared/engine/game/commands.ts';
import type { Command, PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import { nextArrival } from '#shared/engine/game/delivery.ts';
import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
import type { GameHeader } from '#shared/protocols/paxos/play/header.ts';
import { promptedMove } from '#shared/protocols/paxos/play/scene/moves.ts';
import type { Scene } from '#shared/protocols/paxos/play/scene/scene.ts';
import type { LessonScript } from '#shared/protocols/paxos/lessons/scripts/script.ts';
import { hasEnded } from '#shared/engine/game/state.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import type { Lesson } from '#shared/learning/lessons/lesson.ts';
import { cuedQuestion } from '#shared/learning/lessons/scene-questions.ts';
import { lessonRoomSettings } from '#shared/learning/lessons/settings-of.ts';
import { seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import { gameHeader } from '#shared/engine/room/settings.ts';
import { act, headerFor, newPlay, take, viewOf, direct, playPrologue, type Play } from './play.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';

export const sceneHeader = (scene: Scene, further: Partial<GameHeader> = {}): GameHeader =>
  headerFor('scene', { walk: [1000, 1000] }, { scene, ...further });

export const lessonHeader = (lesson: Lesson): GameHeader =>
  gameHeader(
    protocolIn(PROTOCOLS, lesson).outline,
    lessonRoomSettings(protocolIn(PROTOCOLS, lesson), lesson, false),
    lesson.id,
    'a seed',
  );

/**
 * What a model student does next: the move that is asked for, or the right answer to the question. A saboteur named in
 * `stage` proposes its own time.
 */
export function modelMove(view: PlayerView, stage?: LessonScript): PlayerCommand | ChooseCommand | null {
  const question = cuedQuestion(protocolIn(PROTOCOLS, view.header), view);
  if (question !== null) return { type: 'choose', step: view.cue?.step ?? 0, option: question.key };
  const move = promptedMove(view);
  const sabotages = move?.type === 'accept' && stage?.[view.seat]?.breaks !== undefined;
  return sabotages ? { ...move, value: view.header.wish ?? move.value } : move;
}

export class SceneTable {
  readonly play: Play;
  /** The person's view. It is updated in place. */
  readonly view: PlayerView;

  /** A person with the pseudonym `m1` takes `seat`, and bots take the others. */
  constructor(header: GameHeader, seat: Seat) {
    this.play = newPlay(header);
    this.view = viewOf(this.play, seat);
    playPrologue(this.play.state, this.#apply);
    for (const one of seatsOf(header.armies)) {
      act(this.play, { type: 'seat', seat: one, player: one === seat ? 'm1' : null, bot: one !== seat }, ROOM, 0);
    }
    this.#runOn();
  }

  get ended(): boolean {
    return hasEnded(this.play.state);
  }

  /** Returns the code of the refusal, or null. */
  do(command: Command, actor: Actor = { role: 'player', seat: this.view.seat }): string | null {
    const refusal = act(this.play, command, actor, 0);
    this.#runOn();
    return refusal;
  }

  /** Seats a person, or a bot if `player` is null. */
  seat(seat: Seat, player: string | null): void {
    this.do({ type: 'seat', seat, player, bot: player === null }, ROOM);
  }

  /** The person plays like a model student, until the game ends or `stop` holds. */
  follow(stop: () => boolean = () => false): this {
    while (!this.ended && !stop()) {
      const move = modelMove(this.view, this.play.header.stage as LessonScript);
      const refusal = move === null ? 'nothing is asked' : this.do(move);
      if (refusal !== null) throw new Error(`stuck in step ${this.play.state.scene?.index}: ${refusal}`);
    }
    return this;
  }

  followToQuestion(): this {
    return this.follow(() => this.view.cue?.task === 'ask');
  }

  /** Answers the question that is open, and nothing else. */
  answer(): this {
    const { length } = this.play.commands;
    return this.follow(() => this.play.commands.length > length);
  }

  readonly #apply = (event: GameEvent): void => take(this.play, event);

  #runOn(): void {
    const { state } = this.play;
    direct(state, state.at, this.#apply);
    for (let due = nextArrival(state); due !== null; due = nextArrival(state)) {
      if (act(this.play, { type: 'arrive' }, { role: 'clock' }, due) !== null) return;
      direct(state, due, this.#apply);
    }
  }
}

const ROOM: Actor = { role: 'room' };
