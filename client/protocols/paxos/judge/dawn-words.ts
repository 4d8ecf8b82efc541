/** Puts a battle's dawn into words. Each call reads the current language, so callers redraw. */
import type { Violation } from '../../../../shared/engine/game/verdict.ts';
import type { Account } from '../../../../shared/protocols/paxos/account/account.ts';
import type { Carry, Dawn } from '../../../../shared/protocols/paxos/account/dawn.ts';
import type { OwnMove } from '../../../../shared/protocols/paxos/account/own-move.ts';
import type { Part, WhatIf } from '../../../../shared/protocols/paxos/account/what-if.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import type { Reader, Story } from '../../../replay/viewer/story.ts';
import { moverOf } from '../../../replay/viewer/voice.ts';
import { ruleWords } from '../../../ui/words/by-id.ts';
import { listed, sentences } from '../../../ui/words/text.ts';
import { pairSign } from '../words/letters.ts';
import { mistakeWords, tellingOf, type Telling } from './point-words.ts';
import { armiesWords } from './story.ts';

/** How much the board shows. Each stage adds to the one before: the choice, the marks on moves, and the armies' orders. */
export type Stage = 'choice' | 'moves' | 'orders';

export interface Beat {
  readonly stage: Stage;
  readonly words: string;
}

/** Dawn speaks to one reader, who is “you” even if they have a name. */
export function tellingFor(account: Account, reader: Reader): Telling {
  const telling = tellingOf(account, reader);
  const isOwn = (by: Violation['by'], seq: number): boolean =>
    by === reader.seat && moverOf(account, reader, by, seq).isOwn;
  return { ...telling, who: (by, seq) => (isOwn(by, seq) ? m.valley_you() : telling.who(by, seq)) };
}

/** The replay has the rest. */
const TOLD_MISTAKES = 3;

/** What was chosen and who knew, the moves that mattered, and who told each army. */
export function beatsOf(dawn: Dawn, telling: Telling): readonly Beat[] {
  const { culprits, carry } = dawn;
  const mistakes = (culprits.length > 0 ? culprits : telling.account.mistakes).slice(0, TOLD_MISTAKES);
  const moves = [
    ...new Set(mistakes.map((one) => mistakeWords(one, telling))),
    ...(mistakes.length > 0 ? [] : [carry ? carryWords(carry, telling) : overtakenWords(dawn, telling)]),
  ];
  const beats: readonly Beat[] = [
    { stage: 'choice', words: choiceWords(dawn, telling) },
    ...moves.map((words) => ({ stage: 'moves', words }) as const),
    { stage: 'orders', words: ordersWords(dawn, telling) },
  ];
  return beats.filter(({ words }) => words !== '');
}

function choiceWords({ table }: Dawn, { account, who }: Telling): string {
  const [first] = account.chosen;
  const row = table.find(({ n, value }) => n === first?.n && value === first.value);
  if (first === undefined || row === undefined) return m.chosen_none();
  const voters = row.cells.flatMap(({ state, general }) => (state === 'accepted' ? general : []));
  const about = { who: listed(voters.map((general) => who(general, first.seq))), pair: pairSign(first) };
  const clash = account.chosen.find(({ value }) => value !== first.value);
  if (clash !== undefined) return m.dawn_chosen_twice({ first: pairSign(first), second: pairSign(clash) });
  return row.provers?.length === 0 ? m.dawn_chosen_unseen(about) : m.dawn_chosen(about);
}

function carryWords({ general, officer, from, into, wasChosen }: Carry, { who }: Telling): string {
  const about = { general: who(general.seat, general.seq), officer: who(officer.seat, officer.seq), ...from, into };
  return wasChosen ? m.dawn_carried(about) : m.dawn_carried_unchosen(about);
}

function overtakenWords({ overtaken }: Dawn, { account: { chosen } }: Telling): string {
  return overtaken && chosen[0] ? m.dawn_overtaken({ pair: pairSign(overtaken), ...chosen[0] }) : '';
}

function ordersWords({ armies }: Dawn, { who, cast }: Telling): string {
  const told = new Map<string, { teller: string; value: string; armies: Dawn['armies'] }>();
  for (const army of armies) {
    const { source, value } = army;
    if (source === null || typeof source === 'string' || value === null) continue;
    const key = `${source.seat} ${value}`;
    told.set(key, { teller: who(source.seat, source.seq), value, armies: [...(told.get(key)?.armies ?? []), army] });
  }
  const guessers = armies.filter(({ source }) => source === 'guess');
  const all = [...told.values()].map((one) => m.dawn_told({ ...one, armies: armiesWords(one.armies) }));
  if (guessers.length > 0) all.push(m.dawn_army_guessed({ armies: armiesWords(guessers) }));
  return sentences(all.slice(0, 2).map(cast.sentence));
}

/** The one thing that dawn leaves its reader with. */
export function restingWords(dawn: Dawn, part: Part, story: Story, telling: Telling): string {
  const { culprits, carry, unaware } = dawn;
  const { account, who } = telling;
  const [culprit] = [...culprits.filter((one) => one === part.mistake), ...culprits];
  if (culprit !== undefined) {
    const others = culprits.length > 1 && m.dawn_culprits({ count: culprits.length });
    return sentences([mistakeWords(culprit, telling), dawn.isScripted ? m.dawn_as_scripted() : others]);
  }
  const [value] = account.chosen.map((pair) => pair.value);
  if (!account.won || value === undefined || account.ending === 'most') return story.cause[0] ?? '';
  const mistake = part.mistake ?? account.mistakes[0];
  if (mistake !== undefined) return sentences([mistakeWords(mistake, telling), m.dawn_harmless()]);
  if (account.isScene && unaware !== null)
    return m.dawn_unaware({ who: who(unaware.seat, unaware.seq), held: unaware.pair.value, value });
  if (part.move !== null && (part.move.hasSlipped || carry === null)) return moveWords(part.move)[0];
  return carry ? carryWords(carry, telling) : overtakenWords(dawn, telling) || m.dawn_final({ value });
}

/** What the reader did, and the question about its tempting alternative. */
function moveWords({ kind, n, value, instead = '' }: OwnMove): readonly [done: string, question: string] {
  const [done, question] = (
    {
      refused: [m.own_refused, m.what_if_accepted],
      reported: [m.own_reported, m.what_if_hidden],
      highest: [m.own_highest, m.what_if_proposed],
      adopted: [m.own_adopted, m.what_if_kept],
      copy: [m.own_copy, m.what_if_hurried],
      stale: [m.own_stale, m.what_if_hurried],
      waited: [m.own_waited, m.what_if_hurried],
      unproven: [m.own_unproven, m.what_if_attacked],
    } as const
  )[kind];
  const about = { n, value, instead };
  return [done(about), question(about)];
}

export function questionWords(whatIf: WhatIf): string {
  if (whatIf.type === 'tempted') return moveWords(whatIf.move)[1];
  return whatIf.type === 'corrected' ? m.what_if_corrected() : m.what_if_unlucky();
}

/** `account` is that of the other game. */
export function answerWords(whatIf: WhatIf, { armies }: Account): string {
  if (whatIf.type === 'corrected') return sentences([ruleWords(whatIf.mistake.rule, 'right'), m.what_if_held()]);
  const lone = armies.find(({ value }) => value !== null && armies.filter((one) => one.value === value).length === 1);
  return m.what_if_alone({ army: lone?.army ?? 0, value: lone?.value ?? '' });
}
