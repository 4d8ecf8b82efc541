/** Answers store a topic and a seed, so every version of every protocol's generator must keep giving the same questions. */
import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { evolve, newGame, newRedactor } from '#shared/engine/game/evolve.ts';
import { cuedQuestion } from '#shared/learning/lessons/scene-questions.ts';
import { generateQuestion } from '#shared/learning/questions/question.ts';
import { ALL_PROTOCOLS as PROTOCOLS } from '#shared/protocols/registry.ts';
import { AnyGame, headerOf, player } from '../../../support/any-game.ts';
import { expectPinned, PINNED, pinnedText, seedsOf } from '../../../support/pinned-questions.ts';
import { selectableProtocols } from '#shared/engine/game/outline.ts';

const NEW_VERSION = `To ask different questions:
1. Leave the generator as it is, and write the new one beside it. It may call the old one for the concepts that stay.
2. Append it to \`revisions\` in the protocol's \`questions\`, and raise NEWEST_GENERATOR to its version.
3. Increment LOG_VERSION, because an older server can't generate its questions.
4. Run this test again, and commit the files that it writes.`;
const NEW_TOPIC =
  'A question about the player’s own game has only version 1. To ask a different one, add a topic to the syllabus, and name it in the scene.';

/** Bots play these games once. They are stored, so that a change to the bots doesn't count as one to the questions. */
function gamesOf({ outline: { id } }) {
  const play = (seed) => new AnyGame(headerOf(id, seed, { capture: 0.2, copy: 0.1 })).play(30_000);
  const record = ({ header, events }) => `${JSON.stringify({ header, events: events.slice(0, 120) })}\n`;
  const text = pinnedText(`${id}/games.jsonl`, () => seedsOf(0, 16).map(play).map(record).join(''));
  return text.trim().split('\n');
}

/** What a scene would ask each seat about its own game, after every third event that it sees. */
function askedIn(protocol, topic: string, batch: number) {
  return gamesOf(protocol).flatMap((line) => {
    const { header, events } = JSON.parse(line);
    const state = newGame(protocol, header);
    const redact = newRedactor(protocol, state.referee);
    const seats = protocol.outline.seats(header.armies);
    const views = seats.map((seat) => protocol.newView(protocol.playerHeader(header, seat), seat));
    return events.flatMap((event, step) => {
      const asked = views.flatMap((view) => {
        const seen = redact(event, player(view.seat));
        if (seen === null) return [];
        protocol.viewEvent(view, seen);
        if ((view.count + batch) % 3 > 0) return [];
        return [structuredClone(cuedQuestion(protocol, { ...view, cue: { topic, step: step + batch } }))];
      });
      evolve(protocol, state, event);
      return asked;
    });
  });
}

const ASKING = selectableProtocols(PROTOCOLS).filter(({ questions }) => questions !== undefined);

function pinsOf(protocol) {
  const { id, syllabus } = protocol.outline;
  const revised = syllabus.topics.filter((topic) => !syllabus.ownGameTopics.includes(topic));
  const versions = [syllabus.topics, ...(protocol.questions.revisions ?? []).map(() => revised)];
  return versions.flatMap((topics, i) =>
    topics.map((topic) => ({ name: `${id}/${topic}.v${i + 1}`, topic, prefix: i === 0 ? '' : `v${i + 1}:` })),
  );
}

describe.each(ASKING)('$outline.id', (protocol) => {
  test.each(pinsOf(protocol))('$name gives the questions that it has always given', ({ name, topic, prefix }) => {
    const generated = (batch) => seedsOf(batch, 200).map((seed) => generateQuestion(PROTOCOLS, topic, prefix + seed));
    if (protocol.outline.syllabus.ownGameTopics.includes(topic))
      expectPinned(name, (batch) => askedIn(protocol, topic, batch), NEW_TOPIC);
    else expectPinned(name, generated, NEW_VERSION);
  });
});

test('no topic or version that stored answers may refer to has been removed', () => {
  const pinned = readdirSync(PINNED, { recursive: true }).flatMap(
    (file) => /^(.*\.v\d+)\.txt$/.exec(file.replaceAll('\\', '/'))?.[1] ?? [],
  );
  const offered = ASKING.flatMap(pinsOf).map(({ name }) => name);
  expect(pinned.filter((name) => !offered.includes(name))).toEqual([]);
});
