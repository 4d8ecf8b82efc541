import { describe, expect, test } from 'vitest';
import { writeRecord } from '#shared/engine/game/record.ts';
import { seatsOf } from '#shared/engine/game/seats.ts';
import { headerFor, newPlay, playWithBots } from '../../../support/play.ts';
import { castOf } from '../../support/render.ts';
import { exampleSession, gameOf, sessionOf } from '../../support/replays.ts';

/** Played here: messengers of its own, much at one moment, long waits. */
const PLAYED = playWithBots(newPlay(headerFor('track 1', { capture: 0.2, delay: 0.2, copy: 0.1 })), { until: 120_000 });
const played = sessionOf(writeRecord({ header: PLAYED.header, events: PLAYED.events }));
const crossing = exampleSession('story-crossing');

describe('a replay’s list of events for one viewpoint', () => {
  test('gives each event a caption and a unique number, from every viewpoint', () => {
    for (const as of ['all', ...seatsOf(3)] as const) {
      const track = gameOf(played).track(as);
      expect(new Set(track.seqs).size).toBe(track.seqs.length);
      for (const seq of track.seqs) expect(track.words(seq, castOf({})), `${as}, event ${seq}`).not.toBe('');
    }
  });

  test('is built once for each viewpoint', () => {
    const game = gameOf(crossing);
    expect(game.track('A2')).toBe(game.track('A2'));
    expect(game.track('all')).toBe(game.track('all'));
  });
});
