/**
 * The room settings for one person playing with bots. Bots could agree among themselves within seconds, so each preset
 * ties the rival officers to the player's progress. None uses the guided level, which names every move.
 */
import type { HelpLevel } from '../../game/header.ts';
import { CALM_VALLEY, type LetterMatch, type ScriptLine } from '../../game/network.ts';
import type { Cue, Stage } from '../play/script.ts';
import { acceptorsOf, type Acceptor, type Proposer } from '../../game/seats.ts';
import { ROOM_DEFAULTS, type RoomSettings } from './settings.ts';

export const DIFFICULTIES = ['easy', 'medium', 'hard'] as const;
export type Difficulty = (typeof DIFFICULTIES)[number];

/** The player is the first army's officer or general. */
export type SoloSeat = 'P1' | 'A1';

const LEVELS: Readonly<Record<Difficulty, HelpLevel>> = { easy: 'coached', medium: 'coached', hard: 'exam' };
/** The chance that a messenger is captured. Delays and copies are equally likely. */
const FAULTS: Readonly<Record<Difficulty, number>> = { easy: 0, medium: 0.1, hard: 0.2 };

export function soloSettings(difficulty: Difficulty, seat: SoloSeat): RoomSettings {
  const { stage, script } = seat === 'P1' ? againstOfficer(difficulty) : aroundGeneral(difficulty);
  const fault = FAULTS[difficulty];
  return {
    ...ROOM_DEFAULTS,
    level: LEVELS[difficulty],
    pace: [200, 400],
    stage,
    valley: {
      ...CALM_VALLEY,
      walk: [400, 800],
      hiding: [2000, 6000],
      capture: fault,
      delay: fault,
      copy: fault,
      // Bots announce only once, and a player can't tell whether an announcement arrived.
      script: [...script, deliver({ kind: 'announce' })],
    },
  };
}

interface Rivals {
  readonly stage: Stage;
  /** Where several lines match a letter, the last one decides. */
  readonly script: readonly ScriptLine[];
}

const GENERALS = acceptorsOf(ROOM_DEFAULTS.armies);

/**
 * Rivals have already left their times with single generals, so nothing is chosen but promises report a value. Except
 * on easy, they outbid the player once the player holds a quorum of promises, and then race to finish.
 */
function againstOfficer(difficulty: Difficulty): Rivals {
  const opening = unfinishedBallot('P2', 2, '07:00', GENERALS, 'A1');
  const openingsArrive = [deliver({ n: 2 }), deliver({ n: 3 })];
  switch (difficulty) {
    case 'easy':
      return { stage: { P2: { cues: opening, then: 'rest' }, P3: { then: 'rest' } }, script: [] };
    case 'medium':
      return {
        stage: { P2: { cues: opening, then: 'rest' }, P3: { cues: [outbid(6, 2)], patience: 120_000 } },
        script: [slowDown('P3', 90_000), ...openingsArrive],
      };
    case 'hard':
      return {
        stage: {
          P2: { cues: [...opening, outbid(8, 5)], patience: 100_000 },
          P3: { cues: [...unfinishedBallot('P3', 3, '08:00', ['A2', 'A3'], 'A3', 2), outbid(6, 2)], patience: 80_000 },
        },
        script: [slowDown('P2', 60_000), slowDown('P3', 60_000), ...openingsArrive],
      };
  }
}

/** A ballot whose accept goes to only one general. It starts at once, or when ballot `after` has got that far. */
function unfinishedBallot(
  officer: Proposer,
  n: number,
  value: string,
  asked: readonly Acceptor[],
  voter: Acceptor,
  after?: number,
): readonly Cue[] {
  return [
    {
      when: after === undefined ? null : { type: 'sent', kind: 'accept', n: after },
      do: { type: 'prepare', to: asked, n },
    },
    {
      when: { type: 'delivered', kind: 'promise', to: officer, n, times: 2 },
      do: { type: 'accept', to: [voter], n, value },
    },
  ];
}

/** Prepares ballot `n` once the player has received this many promises. */
function outbid(n: number, promises: number): Cue {
  return {
    when: { type: 'delivered', kind: 'promise', to: 'P1', times: promises },
    do: { type: 'prepare', to: GENERALS, n },
  };
}

/** Delays a rival's promises, which gives the player this many milliseconds to outbid it. */
function slowDown(officer: Proposer, by: number): ScriptLine {
  return { match: { kind: 'promise', to: officer }, do: 'delay', by };
}

/** Milliseconds that officers wait after the player's last answer before they retry. It exceeds a round trip. */
const RETRY = 3000;

/**
 * Each officer can reach only the player and one other general, so every quorum includes the player. Officer 1 starts,
 * officer 2 follows the player's first answer and, except on easy, officer 3 follows the answer to an accept.
 */
function aroundGeneral(difficulty: Difficulty): Rivals {
  const joins = (n: number, kind: 'prepare' | 'accept'): readonly Cue[] => [
    { when: { type: 'answered', to: 'A1', kind }, do: { type: 'prepare', to: GENERALS, n } },
  ];
  return {
    stage: {
      P1: { patience: RETRY },
      P2: { cues: joins(2, 'prepare'), patience: RETRY + 1500 },
      P3: difficulty === 'easy' ? { then: 'rest' } : { cues: joins(3, 'accept'), patience: RETRY + 3000 },
    },
    script: [
      deliver({ kind: 'prepare', n: 2 }),
      { match: { from: 'P1', to: 'A3' }, do: 'capture' },
      { match: { from: 'P2', to: 'A3' }, do: 'capture' },
      { match: { from: 'P3', to: 'A2' }, do: 'capture' },
    ],
  };
}

/** Exempts letters from random capture and delay. */
function deliver(match: LetterMatch): ScriptLine {
  return { match, do: 'delay', by: 0 };
}
