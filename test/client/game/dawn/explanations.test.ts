/**
 * Pins what dawn says about each kind of cause, in both languages. After a change of wording, run this file with `-u`, and read
 * the two texts beside their records.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { language } from '#client/platform/i18n/language.svelte.ts';
import * as words from '#client/protocols/paxos/judge/dawn-words.ts';
import { summaryOf } from '#client/protocols/paxos/judge/summary.ts';
import { namedCast } from '#client/ui/words/named-cast.ts';
import { dawnSummaryOf } from '#shared/protocols/paxos/account/dawn.ts';
import { playerDebriefOf } from '#shared/protocols/paxos/account/what-if.ts';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { example, judged } from '../../../shared/protocols/paxos/table/games.ts';
import { castOf } from '../../support/render.ts';

afterAll(() => language.choose('en'));

const FOLDER = 'test/client/game/dawn/records';
const BATTLES = readdirSync(FOLDER).map((file) => [file, readRecord(readFileSync(`${FOLDER}/${file}`, 'utf8')).record]);
const SCENES = readdirSync('examples')
  .map((file) => file.replace('.jsonl', ''))
  .filter((name) => /^(break-|ghost-letter|vote-changed|two-to-blame|battle-defeat|duel)/.test(name))
  .map((name) => [name, example(name)]);

const movesWords = (moves) => moves.map(({ seq, by, rule }) => `${rule} by ${by} at ${seq}`).join(', ') || 'none';

/** A step's rows, the one that it points at, and the outlined generals of each. */
function pictureWords({ table = [], n: pointed }) {
  const outlined = ({ cells }) => cells.flatMap(({ general, isLink }) => (isLink ? general : []));
  return table.map((row) => [`${row.n === pointed ? '→' : ''}#${row.n}`, ...outlined(row)].join(' ')).join(', ');
}

function explanationOf([name, record]) {
  const { game, account } = judged(record);
  const reader = { cast: namedCast(castOf(record.header)) };
  const dawn = dawnSummaryOf(game, account);
  const telling = words.dawnNarrationFor(account, reader);
  const summary = summaryOf(account, reader);
  const part = playerDebriefOf(game, account, { seat: null });
  const said = (text) => reader.cast.sentence(text).replaceAll('\u00a0', ' ');
  const corrected = part.whatIf && summaryOf(judged(part.whatIf.record).account, reader).headline.words;
  return [
    `== ${name}`,
    `Mistakes: ${movesWords(account.mistakes)}. Slow: ${movesWords(account.slowMoves)}.`,
    `Failure: ${account.failure ? `${account.failure.kind} at ${account.failure.seq}` : 'none'}. Causes: ${movesWords(account.failure?.causes ?? [])}.`,
    said(summary.headline.words),
    said(words.dawnTakeawayWords(dawn, part, summary, telling)),
    ...words.dawnCaptionsOf(dawn, telling).map((step, i) => `  ${i + 1}. ${said(step.words)} [${pictureWords(step)}]`),
    ...(corrected
      ? [words.questionWords(part.whatIf), words.whatIfAnswerWords(part.whatIf, telling), corrected].map(said)
      : []),
    '',
  ].join('\n');
}

test.each(['en', 'zh'])('each kind of cause is explained in the words that were checked, in %s', async (code) => {
  language.choose(code);
  await expect([...BATTLES, ...SCENES].map(explanationOf).join('\n')).toMatchFileSnapshot(`explanations.${code}.txt`);
});
