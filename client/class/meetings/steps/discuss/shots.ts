import type { FilmView, Origin, FilmShot } from '#shared/class/meetings/discussion/discussion.ts';
import { isAcceptor } from '#shared/engine/game/seats.ts';
import { trailsOf } from '#shared/engine/replay/letter-trails.ts';
import type { SessionIndex } from '#shared/engine/replay/session-index.ts';
import { m } from '#messages';
import type { NamedCast } from '#client/ui/words/named-cast.ts';
import type { SummaryBeat, GameSummary } from '#client/replay/viewer/summary.ts';
import { originWords } from '#client/ui/words/discussion.ts';
import type { Words } from '#client/ui/words/protocol-words.ts';
import { listed, sentences } from '#client/ui/words/text.ts';

/** The first picture of a film played on request. It skips the opening, in which nothing happens. */
export const firstPictureIndex = ({ shots }: FilmView): number => Number(shots[0] === 'opening');

export const isPutRight = ({ shots }: FilmView): boolean => shots[0] === 'put-right';

/**
 * The story, cut down to this part of the film. `origin` is null while the answer is hidden. The story's own captions
 * name broken rules and say what was chosen or known, so until then a caption says only which letters were sent.
 * With `isFogged`, the pictures before the move follow the deciding seat's own letters instead of the story.
 */
export function summaryExcerpt(
  summary: GameSummary,
  index: SessionIndex,
  { seq, seat, shots }: FilmView,
  origin: Pick<Origin, 'what' | 'rule'> | null,
  cast: NamedCast,
  words: Words,
  isFogged = false,
): GameSummary {
  const trails = trailsOf(index);
  const sentIn = (from: number, to: number) =>
    trails.filter(({ sent }) => sent > from && sent <= to).map(({ letter }) => letter);
  const earlier = new Set(sentIn(0, seq).map(({ id }) => id));

  function plain(beat: SummaryBeat): SummaryBeat {
    const letters = beat.letters.filter(({ id }) => earlier.has(id));
    if (beat.tone === 'captured') return { ...beat, letters };
    const all = (end: 'from' | 'to') => [...new Set(letters.map((letter) => letter[end]))].sort();
    const sent = m.discuss_shot_sent({
      from: listed(all('from').map(cast.seat)),
      to: listed(all('to').map(cast.seat)),
      letters: listed([...new Set(letters.map((letter) => m.dawn_quoted({ letter: words.letter(letter) })))]),
    });
    return { seq: beat.seq, words: letters.length === 0 ? m.discuss_shot_later() : sent, seats: all('from'), letters };
  }

  /** What picture `i` shows from this seat's view: the letter that is equally far through those it has sent and read. */
  function ownBeat(i: number): SummaryBeat {
    const own = trails
      .map(({ letter, sent, arrived = Infinity }) => ({ letter, at: letter.from === seat ? sent : arrived }))
      .filter(({ letter, at }) => [letter.from, letter.to].includes(seat) && at <= seq)
      .sort((a, b) => a.at - b.at);
    // The same letter to several seats is one step.
    const stepOf = ({ letter }: (typeof own)[number]): string => `${letter.from} ${words.letter(letter)}`;
    const steps = [...new Set(own.map(stepOf))];
    const step = steps[Math.floor((steps.length * (i - 0.5)) / (shots.length - 1))];
    const shown = own.filter((one) => stepOf(one) === step);
    return plain({ seq: shown.at(-1)?.at ?? 0, words: '', seats: [], letters: shown.map(({ letter }) => letter) });
  }

  function beatsOf(shot: FilmShot, i: number): readonly SummaryBeat[] {
    if (shot === 'pause') {
      const arrivals = trails.filter(({ letter, arrived = Infinity }) => letter.to === seat && arrived <= seq);
      const latest = arrivals.toSorted((a, b) => (a.arrived ?? 0) - (b.arrived ?? 0)).map(({ letter }) => letter);
      // An officer weighs the last letter from each general, and a general answers one letter at a time.
      const letters = isAcceptor(seat) ? latest.slice(-1) : [...new Map(latest.map((one) => [one.from, one])).values()];
      return [{ seq, words: m.discuss_shot_pause({ who: cast.seat(seat) }), seats: [seat], letters }];
    }
    if (shot === 'move' && origin !== null) {
      const after = origin.what === 'stopped' ? seq : seq + 1;
      const words = originWords({ ...origin, similar: false });
      const tone = origin.rule === null ? {} : ({ tone: 'warning' } as const);
      return [{ seq: after, words, seats: [seat], letters: sentIn(seq, after), ...tone }];
    }
    if (typeof shot === 'number' && origin === null && isFogged) return [ownBeat(i)];
    const beat = typeof shot === 'number' ? summary.beats[shot] : undefined;
    return beat === undefined ? [] : [origin === null ? plain(beat) : beat];
  }

  const ending = sentences([summary.charge ?? [], m.dawn_sentence({ words: summary.headline.words })].flat());
  return { ...summary, beats: shots.flatMap(beatsOf), charge: origin && ending };
}
