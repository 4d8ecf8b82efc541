/**
 * A film of ten seconds that tells one game: the letters that mattered, in the order in which they were written, then
 * dawn, if the game got that far. The page draws it.
 */
import type { GameEvent } from '../play/events.ts';
import { pairOf, samePair, type Letter, type Pair } from '../letters.ts';
import { armyOf } from '../../game/seats.ts';
import { endsOnChoice } from './reasons.ts';
import type { SessionIndex } from './session-index.ts';

export interface FilmLetter {
  readonly letter: Letter;
  /** late: it was still under way when the game ended. */
  readonly fate: 'arrived' | 'captured' | 'late';
}

/** The last pair that a general accepted. */
export interface Acceptance extends Pair {
  readonly army: number;
  /** The pair is chosen. */
  readonly chosen: boolean;
}

/** One act: letters with the same content, or the replies to them. */
export interface Scene {
  /** Film time, in milliseconds. */
  readonly at: number;
  /** Represents all the letters. Among promises, it is the one with the highest report. */
  readonly letter: Letter;
  readonly letters: readonly FilmLetter[];
  /** Every general that answers refuses. */
  readonly refused: boolean;
  /** This scene makes its pair chosen. */
  readonly chosen: boolean;
  /** The generals' accepted pairs at the end of the scene. */
  readonly accepted: readonly Acceptance[];
}

export interface Film {
  readonly scenes: readonly Scene[];
  /** Null if there was no battle. The film then ends with the scene in which the time is chosen. */
  readonly dawn: number | null;
  readonly ends: number;
  /** The generals' accepted pairs at dawn. */
  readonly accepted: readonly Acceptance[];
}

/** A viewer cannot follow more scenes in ten seconds. */
const SCENES = 4;
const SCENE = 1800;
/** Dawn and the battle. */
const BATTLE = 2800;

interface Act {
  readonly letters: Letter[];
  readonly votes: Acceptance[];
  refusals: number;
}

/** Without a record, the film shows only the battle. */
export function filmOf(index: SessionIndex | null, most = SCENES): Film {
  const all = index === null ? [] : actsIn(index);
  const fought = index === null || !endsOnChoice(index);
  const acts = fought ? all : all.slice(0, all.findLastIndex(({ votes }) => votes.some(({ chosen }) => chosen)) + 1);
  const arrived = landed(index?.events ?? [], 'delivered');
  const captured = landed(index?.events ?? [], 'captured');
  const fateOf = ({ id }: Letter) => (arrived.has(id) ? 'arrived' : captured.has(id) ? 'captured' : 'late');
  // If two acts are equally important, keep the later one. It is closer to the outcome.
  const kept = new Set([...acts].reverse().sort(byWorth).slice(0, most));
  const standing = new Map<number, Acceptance>();
  const scenes: Scene[] = [];
  for (const act of acts) {
    const { letters, votes, refusals } = act;
    for (const vote of votes) if ((standing.get(vote.army)?.n ?? 0) <= vote.n) standing.set(vote.army, vote);
    const letter = speakerOf(letters);
    if (!kept.has(act) || letter === undefined) continue;
    scenes.push({
      at: scenes.length * SCENE,
      letter,
      letters: letters.map((each) => ({ letter: each, fate: fateOf(each) })),
      refused: refusals > 0 && votes.length === 0,
      chosen: votes.some(({ chosen }) => chosen),
      accepted: [...standing.values()],
    });
  }
  const told = scenes.length * SCENE;
  return { scenes, dawn: fought ? told : null, ends: fought ? told + BATTLE : told, accepted: [...standing.values()] };
}

/** Groups letters by content. The groups are ordered by their first letter. */
function actsIn({ events, seen, drawing }: SessionIndex): readonly Act[] {
  const acts = new Map<string, Act>();
  const actOf = new Map<string, Act>();
  const repeated = new Map<string, number>();
  events.forEach((event, i) => {
    const asked = event.type === 'answered' ? actOf.get(event.re) : undefined;
    if (event.type === 'answered' && asked !== undefined) {
      const vote = pairOf(seen[i]?.vote ?? null);
      const chosen = drawing.chosen.some((pair) => samePair(pair, vote));
      if (vote !== null) asked.votes.push({ ...vote, army: armyOf(event.by), chosen });
      if (event.reply?.kind === 'reject') asked.refusals += 1;
    }
    const letter = event.type === 'sent' ? event.letter : event.type === 'answered' ? event.reply : null;
    if (letter === null) return;
    const said = saidIn(letter);
    // An announcement that is repeated to the same recipient begins a new act.
    const times = letter.kind === 'announce' ? (repeated.get(`${said} ${letter.to}`) ?? 0) : 0;
    repeated.set(`${said} ${letter.to}`, times + 1);
    const key = `${said} ${times}`;
    const act = acts.get(key) ?? { letters: [], votes: [], refusals: 0 };
    acts.set(key, act);
    actOf.set(letter.id, act);
    act.letters.push(letter);
  });
  return [...acts.values()];
}

function saidIn(letter: Letter): string {
  switch (letter.kind) {
    case 'announce':
      return `${letter.kind} ${letter.from} ${letter.value}`;
    case 'prepare':
      return `${letter.kind} ${letter.from} ${letter.n}`;
    case 'accept':
      return `${letter.kind} ${letter.from} ${letter.n} ${letter.value}`;
    case 'promise':
    case 'accepted':
    case 'reject':
      return `${letter.kind} ${letter.to} ${letter.n}`;
  }
}

function landed(events: readonly GameEvent[], type: 'delivered' | 'captured'): ReadonlySet<string> {
  return new Set(events.flatMap((event) => (event.type === type ? [event.letter] : [])));
}

const reportIn = (letter: Letter): number => (letter.kind === 'promise' ? (letter.accepted?.n ?? 0) : 0);

function speakerOf(letters: readonly Letter[]): Letter | undefined {
  return [...letters].sort((a, b) => reportIn(b) - reportIn(a))[0];
}

const byWorth = (a: Act, b: Act): number => worthOf(a) - worthOf(b);

/** 0 matters most. */
function worthOf({ letters, votes }: Act): number {
  if (votes.some(({ chosen }) => chosen)) return 0;
  if (votes.length > 0) return 1;
  if (letters.some((letter) => reportIn(letter) > 0)) return 2;
  switch (letters[0]?.kind) {
    case 'accept':
      return 3;
    case 'accepted':
      return 4;
    case 'announce':
      return 5;
    case 'prepare':
      return 6;
    default:
      return 7;
  }
}
