/** The film of a discussion, at every moment that the shortlist offers for the example games. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { namedCast } from '#client/ui/words/named-cast.ts';
import { OFFERED_PROTOCOLS } from '#client/protocols/registry.ts';
import { openSession } from '#client/replay/viewer/open-session.ts';
import { summaryExcerpt } from '#client/class/meetings/steps/discuss/shots.ts';
import { candidateMomentsIn } from '#shared/class/meetings/discussion/candidate-moments.ts';
import { filmAround, pickBestMoments, momentQuestions } from '#shared/class/meetings/discussion/instructive-moments.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { trailsOf } from '#shared/engine/replay/letter-trails.ts';
import { headerFor } from '../../../support/play.ts';
import { CLASS_PROTOCOLS } from '../../support/class-protocols.ts';

const EXAMPLES = ['', 'two-phase-commit/'].flatMap((folder) =>
  readdirSync(`examples/${folder}`).flatMap((file) =>
    /^(break|battle|lost|burnt|block)/.test(file) ? folder + file : [],
  ),
);

test.each(EXAMPLES)(
  'the replay excerpt of %s doesn’t give away the move under discussion before the answer is shown',
  async (name) => {
    const opened = await openSession(OFFERED_PROTOCOLS, {
      kind: 'record',
      text: readFileSync(`examples/${name}`, 'utf8'),
    });
    if (!opened.ok || opened.session.kind !== 'record') throw new Error(`${name} is no record`);
    const { record, index } = opened.session;
    const header = { ...headerFor('seed'), ...record.header };
    const protocol = protocolIn(CLASS_PROTOCOLS, header);
    const verdict = protocolIn(PROTOCOLS, header).judge(record);
    const cast = namedCast(protocol.cast);
    const summary = protocol.replay.summary(protocol.replay.account(verdict, index), { cast });
    const points = protocolIn(PROTOCOLS, header).teaching.discussing.pointsIn(record, verdict);
    expect(points.map(({ seq }) => seq)).toEqual(summary.beats.map(({ seq }) => seq));

    const game = { session: name, room: name, header, events: index.events, verdict, students: new Map(), stopped: [] };
    const origins = pickBestMoments(
      protocol,
      [...momentQuestions(protocol, candidateMomentsIn(protocol, game), [], String)],
      [],
      String,
    ).flatMap(({ origin }) => origin ?? []);
    for (const origin of origins.flatMap((one) => [one, { ...one, what: 'stopped' } as const])) {
      const { before, after } = filmAround(origin, points);
      const lead = summaryExcerpt(summary, index, { ...origin, shots: before, shot: 0 }, null, cast, protocol.words);
      const later = trailsOf(index).flatMap(({ sent, letter }) => (sent > origin.seq ? letter.id : []));
      expect(lead).toMatchObject({ charge: null, beats: { length: before.length - 1 } });
      expect(lead.beats.flatMap(({ letters }) => letters).filter(({ id }) => later.includes(id))).toEqual([]);
      expect(lead.beats.map(({ words, tone }) => `${words} ${tone}`).join()).not.toMatch(
        /rule|chosen|know|proof|wait|warning/,
      );

      const fogged = summaryExcerpt(
        summary,
        index,
        { ...origin, shots: before, shot: 0 },
        null,
        cast,
        protocol.words,
        true,
      );
      const shown = fogged.beats.flatMap(({ letters }) => letters);
      expect(shown.filter(({ from, to }) => from !== origin.seat && to !== origin.seat)).toEqual([]);

      const rest = summaryExcerpt(summary, index, { ...origin, shots: after, shot: 0 }, origin, cast, protocol.words);
      expect(rest).toMatchObject({ charge: expect.any(String), beats: { length: after.length - 1 } });
      expect(rest.beats[0]?.seq).toBe(origin.seq + Number(origin.what !== 'stopped'));
    }
  },
);
