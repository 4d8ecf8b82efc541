/** What each picture of a discussion's film shows and says. */
import type { FilmView, Origin, Shot } from '../../../../shared/class/model/discussion.ts';
import { isAcceptor } from '../../../../shared/engine/game/seats.ts';
import { trailsOf } from '../../../../shared/engine/replay/letter-trails.ts';
import type { SessionIndex } from '../../../../shared/engine/replay/session-index.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import type { NamedCast } from '../../../ui/words/named-cast.ts';
import type { Beat, Story } from '../../../replay/viewer/story.ts';
import { originWords } from '../../../ui/words/discussion.ts';
import type { Words } from '../../../ui/words/protocol-words.ts';
import { listed, sentences } from '../../../ui/words/text.ts';

/** A film that is asked for skips its opening, in which nothing happens. */
export const firstShot = ({ shots }: FilmView): number => Number(shots[0] === 'opening');

/**
 * The story, cut down to this part of the film. `origin` is null while the answer is hidden. The story's own captions
 * name broken rules and say what was chosen or known, so until then a caption says only which letters were sent.
 * With `isFogged`, it says that only of the letters that the deciding seat has sent or read.
 */
export function partOfStory(
  story: Story,
  index: SessionIndex,
  { seq, seat, shots }: FilmView,
  origin: Pick<Origin, 'what' | 'rule'> | null,
  cast: NamedCast,
  words: Words,
  isFogged = false,
): Story {
  const trails = trailsOf(index);
  const sentIn = (from: number, to: number) =>
    trails.filter(({ sent }) => sent > from && sent <= to).map(({ letter }) => letter);
  /** When each letter that may be shown came into sight. */
  const earlier = new Map(
    trails.flatMap(({ letter, sent, arrived = Infinity }) => {
      const seen = !isFogged || letter.from === seat ? sent : letter.to === seat ? arrived : Infinity;
      return seen <= seq ? [[letter.id, seen] as const] : [];
    }),
  );

  function plain(beat: Beat): Beat {
    const letters = beat.letters.filter(({ id }) => earlier.has(id));
    if (beat.tone === 'captured' && !isFogged) return { ...beat, letters };
    const all = (end: 'from' | 'to') => [...new Set(letters.map((letter) => letter[end]))].sort();
    const sent = m.discuss_shot_sent({
      from: listed(all('from').map(cast.seat)),
      to: listed(all('to').map(cast.seat)),
      letters: listed([...new Set(letters.map((letter) => m.dawn_quoted({ letter: words.letter(letter) })))]),
    });
    const until = Math.max(beat.seq, ...letters.map(({ id }) => earlier.get(id) ?? 0));
    return { seq: until, words: letters.length === 0 ? m.discuss_shot_later() : sent, seats: all('from'), letters };
  }

  function beatsOf(shot: Shot): readonly Beat[] {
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
    const beat = typeof shot === 'number' ? story.beats[shot] : undefined;
    return beat === undefined ? [] : [origin === null ? plain(beat) : beat];
  }

  const ending = sentences([story.charge ?? [], m.dawn_sentence({ words: story.headline.words })].flat());
  return { ...story, beats: shots.flatMap(beatsOf), charge: origin && ending };
}
