/** The generated questions of a scene, and their marks. */
import type { GameEvent } from '../paxos/play/events.ts';
import type { GameHeader } from '../paxos/play/header.ts';
import type { SessionRecord } from '../paxos/play/record.ts';
import type { Scene } from '../paxos/play/scene/scene.ts';
import { evolve, newGame } from '../paxos/play/game.ts';
import type { PlayerView } from '../paxos/play/view.ts';
import { TOPICS } from '../paxos/questions/concepts.ts';
import { questionOn } from '../paxos/questions/generate.ts';
import type { Question } from '../paxos/questions/question.ts';
import type { Role } from './goals.ts';
import type { Mark } from './result.ts';

/** The question that the player's cue asks. It differs from game to game. Null if the cue asks none. */
export function questionAt(view: PlayerView): Question | null {
  const topic = TOPICS.find((one) => one === view.cue?.topic);
  return topic === undefined ? null : questionOn(topic, seedAt(view), view);
}

export function seedAt({ header, cue }: PlayerView): string {
  return `${header.id} ${cue?.step ?? 0}`;
}

/** The indexes of the steps that ask a question. */
export function askingSteps({ prologue = [], steps }: Scene): readonly number[] {
  return steps.flatMap((step, i) => (step.do === 'ask' ? [prologue.length + i] : []));
}

/** One mark for each question of the scene. The record must be that of a game played here. */
export function markScene({ header, events }: SessionRecord, role: Role): readonly Mark[] {
  const state = newGame(header as GameHeader);
  const view = role === 'red' ? undefined : state.scene?.views.get(role);
  const marks = new Map<number, Mark>();
  let question: Question | null = null;
  for (const event of events as readonly GameEvent[]) {
    evolve(state, event);
    if (event.type === 'cued' && event.seat === role && view !== undefined) question = questionAt(view);
    if (event.type === 'chose' && event.seat === role) {
      marks.set(event.step, event.option === question?.key ? 'right' : 'wrong');
    }
  }
  return state.scene === null ? [] : askingSteps(state.scene.scene).map((step) => marks.get(step) ?? null);
}
