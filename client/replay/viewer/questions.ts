/** "What if?": the question that a side line asks, and the ones that are worth asking about a game. */
import { letterSentBy, seatChangedBy, type GameEvent } from '../../../shared/engine/game/events.ts';
import type { Letter } from '../../../shared/engine/game/message-log.ts';
import type { RecordEvent, SessionRecord } from '../../../shared/engine/game/record.ts';
import { causesIn } from '../../../shared/engine/replay/account.ts';
import { sharedBy, sideLineOf, type Action } from '../../../shared/engine/replay/side-line.ts';
import { m } from '../../platform/i18n/generated/messages.js';
import type { NamedCast } from '../../ui/words/named-cast.ts';
import { listed } from '../../ui/words/text.ts';
import { partiesTo } from '../../ui/words/vanguard.ts';
import type { Analyser } from './analysis.svelte.ts';
import type { ReplayedGame } from './game.svelte.ts';
import type { MoveLine } from './moves.ts';

export type Fate = 'deliver' | 'capture' | 'copy';

export function letterQuestion(fate: Fate, letter: Letter, { session }: ReplayedGame, cast: NamedCast): string {
  const { words } = session.protocol;
  const ask = { deliver: m.ask_deliver, capture: m.ask_capture, copy: m.ask_copy }[fate];
  // What a reply reports would make the question too long, and its sender tells it apart.
  const parties = partiesTo(letter, words, cast);
  return ask({ ...parties, letter: words.face(letter).title, what: words.letter(letter), kind: 're' in letter ? 'reply' : 'other' });
}

const unstamped = (event: RecordEvent): string => JSON.stringify({ ...event, seq: 0 });

/** A line has only events, so its question is read from the first of them that wasn't played. */
export function questionOf(game: ReplayedGame, cast: NamedCast): string {
  const { played, line } = game.side ?? {};
  if (played?.session.kind !== 'record' || line === undefined) return '';
  const { events } = played.session.record;
  const known = new Set(events.slice(line.from).map(unstamped));
  const change = (line.events as readonly GameEvent[]).find(
    (one) => one.type !== 'diverted' && (one.type !== 'departed' || one.copy > 1) && !known.has(unstamped(one)),
  );
  const sent = change && letterSentBy(change);
  const asked = sent && game.part.moveQuestion?.(sent, cast.label(sent.from));
  if (line.corrects) {
    const faults = played.verdict?.violations.filter(({ seq }) => line.corrects?.includes(seq)) ?? [];
    const who = [...new Set(faults.filter(({ world }) => !world).map(({ by }) => cast.label(by)))];
    if (who.length === 0) return m.ask_dry();
    const isOneMove = line.corrects.length === 1 && sent?.from === faults[0]?.by && change?.at === events[line.from]?.at;
    return (isOneMove && asked) || m.ask_rules({ who: listed(who) });
  }
  if (asked) return asked;
  if (change?.type === 'delivered' || change?.type === 'captured' || change?.type === 'departed') {
    const letter = game.track('all').find(change.letter);
    const fate = ({ delivered: 'deliver', captured: 'capture', departed: 'copy' } as const)[change.type];
    if (letter !== null) return letterQuestion(fate, letter, game, cast);
  }
  const seat = change && (change.type === 'crashed' ? change.seat : seatChangedBy(change));
  if (!seat) return m.ask_on();
  const ask = change.type === 'crashed' ? m.ask_raid : 'world' in change && change.world ? m.ask_rain : m.ask_other;
  return ask({ who: cast.label(seat) });
}

/** The events of a game in which one thing goes otherwise, and correct players take it from there. */
export function answerTo(
  analyser: Analyser,
  record: SessionRecord,
  after: number,
  action: Action | null,
): readonly RecordEvent[] | (() => string) {
  const events = action === null ? record.events.slice(0, after) : analyser.playOn(record, after, action);
  if (typeof events === 'function') return events;
  const like = { events: record.events, from: sharedBy(record.events, events) };
  return analyser.playOn({ ...record, events }, Infinity, { type: 'finish', like });
}

interface Trial {
  readonly game: ReplayedGame;
  /** The change itself, and not only the correct play after it, leads to another result. */
  readonly matters: boolean;
}

/** How many questions to offer, and how many moves to look through for them. */
const [OFFERED, SEARCHED] = [3, 40];
/** Each question is answered by playing the game out, which would hold up the page in a game of more events. */
export const LONGEST = 1000;

/** Finds questions about a game as played, by trying them. */
export class Suggester {
  readonly #played: ReplayedGame;
  readonly #record: SessionRecord;
  readonly #trials = new Map<MoveLine, readonly Trial[]>();
  readonly #corrections = new Map<number, ReplayedGame | null>();

  constructor(played: ReplayedGame, record: SessionRecord) {
    this.#played = played;
    this.#record = record;
  }

  /**
   * A mistake's correction comes first, then the best about the move on screen, and then the nearest that change the result.
   * A `veiled` reader mustn't learn which those are, and gets only the latest moves' questions. Null once `isStale`.
   */
  async suggest(
    move: number,
    { analyser, cast, veiled }: { analyser: Analyser | undefined; cast: NamedCast; veiled: boolean },
    isStale: () => boolean,
  ): Promise<readonly ReplayedGame[] | null> {
    const { account } = this.#played;
    const lines = this.#played.lines('all');
    const fault = lines[move]?.fault ?? (veiled || account === null ? undefined : causesIn(account)[0]);
    const correction = fault && this.#correction(fault.seq);
    const [best, others]: [ReplayedGame[], ReplayedGame[]] = [correction ? [correction] : [], []];
    const distinct = (games: readonly ReplayedGame[]): readonly ReplayedGame[] => {
      const questions = games.map((game) => questionOf(game, cast));
      return games.filter((_, i) => questions.indexOf(questions[i] ?? '') === i);
    };
    const nearest = [...lines.keys()]
      .filter((i) => !veiled || i <= move)
      .sort((a, b) => Math.abs(a - move) - Math.abs(b - move));
    for (const i of analyser ? nearest.slice(0, SEARCHED) : []) {
      const line = lines[i];
      if (line === undefined || analyser === undefined || distinct(best).length >= OFFERED) break;
      if (!this.#trials.has(line)) await new Promise((resolve) => setTimeout(resolve));
      if (isStale()) return null;
      const trials = this.#trialsOf(line, analyser, cast);
      const wanted = trials.filter(({ matters }) => matters || veiled);
      best.push(...(wanted.length === 0 && i === move ? trials.slice(0, 1) : wanted).map(({ game }) => game));
      others.push(...trials.map(({ game }) => game));
    }
    return distinct([...best, ...others]).slice(0, OFFERED);
  }

  #correction(mistake: number): ReplayedGame | null {
    const line = this.#corrections.has(mistake) ? null : this.#played.correctionOf(mistake);
    if (line !== null) this.#corrections.set(mistake, this.#played.along(line));
    return this.#corrections.get(mistake) ?? null;
  }

  #trialsOf(line: MoveLine, analyser: Analyser, cast: NamedCast): readonly Trial[] {
    const known = this.#trials.get(line);
    if (known !== undefined) return known;
    const play = (after: number, action: Action | null): ReplayedGame | null => {
      const events = answerTo(analyser, this.#record, after, action);
      return typeof events === 'function' ? null : this.#played.along(sideLineOf(this.#record, events));
    };
    const games = analyser.alternatives(this.#record, line.events).flatMap(({ after, action }) => play(after, action) ?? []);
    const usual = games.length === 0 ? [] : [this.#played, play(line.last, null)].map((game) => game?.gist(cast));
    const trials = games.map((game) => ({ game, matters: !usual.includes(game.gist(cast)) }));
    this.#trials.set(line, trials);
    return trials;
  }
}
