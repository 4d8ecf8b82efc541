/** Puts a battle's dawn into words. Each call reads the current language, so callers redraw. */
import { armyOf } from '#shared/engine/game/seats.ts';
import { causesIn } from '#shared/engine/replay/diagnosis.ts';
import type { Account } from '#shared/protocols/paxos/account/account.ts';
import type { DawnSummary, ArmyKnowledge, ArmyOrderSource } from '#shared/protocols/paxos/account/dawn.ts';
import type { Feat } from '#shared/protocols/paxos/account/feats.ts';
import type { Mistake } from '#shared/protocols/paxos/account/mistakes.ts';
import type { KeyMove } from '#shared/protocols/paxos/account/own-move.ts';
import type { CommanderMove } from '#shared/protocols/paxos/account/strike.ts';
import type { PlayerDebrief, AlternativeGame } from '#shared/protocols/paxos/account/what-if.ts';
import { withOutline, type Witness } from '#shared/protocols/paxos/account/witness.ts';
import type { Table } from '#shared/protocols/paxos/table/table.ts';
import { m } from '#messages';
import type { Reader, GameSummary } from '#client/replay/viewer/summary.ts';
import { attackWaves, type DawnBattle } from '#client/ui/board/battle.ts';
import { messageFor } from '#client/ui/words/by-id.ts';
import { ruleExplanation } from '#client/ui/words/explanations.ts';
import { listed, sentences } from '#client/ui/words/text.ts';
import { armiesWords } from '../words/armies.ts';
import { letterLabel, pairSign } from '../words/letters.ts';
import { mistakeWords } from './mistake-words.ts';
import { narrationContextOf, type Narration } from './narration.ts';
import { turningPointWords } from './point-words.ts';
import { proofStepWords } from './proof-words.ts';
import type { RevealShot } from './reveal.ts';
import { lossWords } from './summary.ts';

/** How much the board shows. Each stage adds to the one before: the trick, the choice, the marks on moves, and the armies' orders. */
export type RevealStage = 'strike' | 'choice' | 'moves' | 'orders';

export interface DawnCaption {
  readonly stage: RevealStage;
  readonly words: string;
  /** The number of the round that it is about, which the table then points at. */
  readonly n?: number | undefined;
  /** In a proof, the picture that takes the place of the whole table. */
  readonly table?: Table;
}

/** Dawn speaks to one reader, who is “you” even if they have a name. */
export const dawnNarrationFor = (account: Account, reader: Reader): Narration =>
  narrationContextOf(account, { ...reader, isAddressed: true });

/** A later battle of a set leaves out what the first has said already. */
const isSequel = ({ strike }: DawnSummary): boolean => strike !== null && strike.blow !== 'late';

/** What the line says during the reveal, apart from a scene's moral. `hasGuesses`: the generals' secret guesses are on the board. */
export function revealShotWords(
  shot: RevealShot,
  dawn: DawnSummary,
  battle: DawnBattle | null,
  hasGuesses: boolean,
  telling: Narration,
): string {
  if (shot.type === 'trick') return strikeWords(dawn, telling);
  if (shot.type === 'known') return knowledgeWords(dawn.knowledge ?? [], telling);
  if (shot.type === 'link') return causeWords(null, telling) || savingWords(dawn, telling);
  if (shot.type === 'charge') return battle === null ? '' : chargeWords(battle, shot, telling);
  if (shot.type === 'row' && shot.told >= 0) return rowWords(dawn, shot.told, telling);
  if (dawn.sorties.length > 0) return m.reveal_sorties({ red: telling.captor });
  return hasGuesses ? m.reveal_guesses() : m.reveal_question();
}

function rowWords({ table, voters }: DawnSummary, nth: number, { all }: Narration): string {
  const { n = 0, value: proposed, verdict, provers } = table[nth] ?? {};
  const value = proposed ?? '';
  if (verdict === undefined) return m.reveal_short({ who: all(voters[nth] ?? []), n });
  const earlier = table.slice(0, nth).filter((row) => row.verdict !== undefined);
  if (earlier.length === 0) return (provers?.length === 0 ? m.reveal_chosen_unseen : m.reveal_chosen)({ n, value });
  return (earlier.some((row) => row.value === value) ? m.reveal_again : m.reveal_clash)({ n, value });
}

function chargeWords(
  battle: DawnBattle,
  { wave, charging }: Extract<RevealShot, { type: 'charge' }>,
  { account }: Narration,
): string {
  const waves = attackWaves(battle);
  const orders = waves[wave] ?? [];
  const [first] = orders;
  if (first === undefined) return m.dawn_no_charge();
  const armies = account.armies.filter(({ army }) => orders.some(({ seat }) => armyOf(seat) === army));
  const about = { armies: armiesWords(armies), value: first.hour ?? '', count: armies.length };
  if (charging) return (armies.length === account.armies.length ? m.reveal_charge : m.reveal_sets_out)(about);
  const score = wave === waves.length - 1 ? redScoreWords(account) : '';
  if (score !== '') return score;
  if (first.fate === 'repelled') return m.outcome_lost(about);
  return battle.won ? m.reveal_taken() : m.outcome_together(about);
}

/** Why the red army scores although a majority attacked together. Empty after any other ending. */
function redScoreWords({ armies, attacked, won, outcome, isStopped }: Account): string {
  if (attacked === null || won || isStopped === true) return '';
  const together = armiesWords(armies.filter(({ value }) => value === attacked));
  const lost = armies.filter(({ value }) => value !== null && value !== attacked);
  if (lost.length === 0)
    return outcome === 'broken'
      ? m.reveal_broken({ armies: together })
      : m.reveal_unchosen({ armies: together, value: attacked });
  return m.reveal_parted({ armies: together, lost: armiesWords(lost), count: lost.length });
}

function knowledgeWords(armies: readonly ArmyKnowledge[], { all, cast }: Narration): string {
  const proved = new Set(armies.flatMap(({ value, prover }) => (prover === null ? [] : (value ?? []))));
  const proofs = [...proved].map((value) => {
    const provers = armies.flatMap((one) => (one.value === value ? (one.prover ?? []) : []));
    return m.reveal_knew({ who: all(provers), value });
  });
  const untold = armies.filter(({ value }) => value === null);
  if (untold.length > 0) proofs.push(m.reveal_untold({ armies: armiesWords(untold) }));
  return sentences(proofs.map(cast.sentence));
}

/** The most mistakes that dawn describes. The replay has the rest. */
const TOLD_MISTAKES = 3;

/** The steps of “Why?”: the proof if somebody caused a failure, and otherwise the course of the game. */
export function dawnCaptionsOf(dawn: DawnSummary, telling: Narration): readonly DawnCaption[] {
  const { witness } = dawn;
  const steps = witness ? proofCaptionsOf(witness, dawn, telling) : courseCaptionsOf(dawn, telling);
  return steps.filter(({ words }) => words !== '');
}

function proofCaptionsOf({ steps, table }: Witness, dawn: DawnSummary, telling: Narration): readonly DawnCaption[] {
  return steps.flatMap((step): DawnCaption | readonly DawnCaption[] => {
    const words = proofStepWords(step, telling);
    const picture = { n: step.n, table: withOutline(table, step) };
    if (step.type === 'chosen-too') {
      const losses = redScoreWords(telling.account) || sentences(lossWords(telling.account).map(telling.cast.sentence));
      return [
        { stage: 'moves', words, ...picture },
        { stage: 'orders', words: telling.account.isStopped ? '' : losses, table },
      ];
    }
    if (step.type !== 'attack') return { stage: 'moves', words, ...picture };
    const { kind, value } = step.failure;
    const misled = dawn.armies.filter((army) => army.value === value);
    return [
      ...(kind === 'alone' ? stallCaptionsOf(telling) : []),
      { stage: 'orders', words: sentences([newsWords(misled, telling), telling.cast.sentence(words)]), ...picture },
    ];
  });
}

function courseCaptionsOf(dawn: DawnSummary, telling: Narration): readonly DawnCaption[] {
  const { account } = telling;
  const { won, chosen, mistakes, slowMoves } = account;
  const stalls = won ? [] : stallCaptionsOf(telling);
  const sorties = dawn.sorties.map((one): DawnCaption => {
    const n = 'letter' in one && 'n' in one.letter ? one.letter.n : undefined;
    return { stage: 'strike', words: sortieWords(one, telling), n };
  });
  const slips = mistakes.slice(0, TOLD_MISTAKES).map((one): DawnCaption => {
    const words = sentences([mistakeWords(one, telling), won && m.dawn_harmless()]);
    return { stage: 'moves', words, n: one.letter && 'n' in one.letter ? one.letter.n : one.claim?.pair.n };
  });
  const [lucky] = won ? mistakes : [];
  const delays = slowMoves
    .slice(0, 1)
    .map((one): DawnCaption => ({ stage: 'moves', words: slowWords(one, telling), n: one.request?.n }));
  const guessers = dawn.armies.filter(({ source }) => source === 'guess');
  const guesses = guessers.length > 0 && telling.cast.sentence(m.dawn_army_guessed({ armies: armiesWords(guessers) }));
  const isBlameless = !won && account.isStopped !== true && mistakes.length + slowMoves.length === 0;
  return [
    { stage: 'strike', words: strikeWords(dawn, telling), n: dawn.strike?.n },
    ...sorties,
    ...delays,
    { stage: 'choice', words: choiceWords(dawn, telling), n: chosen[0]?.n },
    ...(stalls.length > 0
      ? stalls
      : [{ stage: 'moves', words: savingWords(dawn, telling), n: dawn.carry?.into } as const]),
    ...slips
      .filter((one) => slips.find(({ words }) => words === one.words) === one)
      .toSpliced(1, 0, { stage: 'moves', words: lucky ? ruleExplanation(lucky.rule, 'why') : '' }),
    { stage: 'orders', words: won && isSequel(dawn) ? '' : sentences([newsWords(dawn.armies, telling), guesses]) },
    { stage: 'orders', words: isBlameless ? m.dawn_nobody_erred() : '' },
  ];
}

const slowWords = (move: Mistake, telling: Narration): string =>
  sentences([mistakeWords(move, telling), m.dawn_slow()]);

/** Correct players can fall short too, when letters are lost or time runs out. */
function stallCaptionsOf(telling: Narration): readonly DawnCaption[] {
  const stalls = telling.account.cause.filter(({ type }) => type === 'stall');
  return stalls.slice(0, TOLD_MISTAKES).map((point) => ({ stage: 'moves', words: turningPointWords(point, telling) }));
}

function strikeWords({ strike }: DawnSummary, { who, all }: Narration): string {
  if (strike === null) return '';
  const { blow, n, officer, generals, seq } = strike;
  const general = all(generals.map((seat) => ({ seat, seq })));
  const about = { n, officer: who(officer, seq), general, count: generals.length };
  return blow === 'raid' && generals.length > 0 ? m.strike_raid_both(about) : messageFor(`strike_${blow}`, about);
}

export function sortieWords(sortie: CommanderMove, { who, captor: red }: Narration): string {
  const { seq } = sortie;
  if (sortie.move === 'raid') return m.sortie_raid({ red, who: who(sortie.seat, seq) });
  const { letter, move } = sortie;
  const say = { capture: m.dawn_captured, hold: m.sortie_hold, copy: m.sortie_copy }[move];
  return say({ red, letter: letterLabel(letter), from: who(letter.from, seq), to: who(letter.to, seq) });
}

/** Beyond this many rounds, dawn blames a defeat on too many retries rather than on the red army. */
const MAX_ROUNDS = 10;

/** Sums up all the moves of a friend who played the red army in one sentence. */
function sortiesWords({ sorties, table }: DawnSummary, { account, who, captor: red }: Narration): string {
  if (!account.won && table.length > MAX_ROUNDS) return m.sorties_impatient({ count: table.length });
  const raided = new Set(sorties.flatMap((one) => (one.move === 'raid' ? who(one.seat, one.seq) : [])));
  const deeds = (['capture', 'hold', 'copy'] as const).flatMap((move) => {
    const count = sorties.filter((one) => one.move === move).length;
    return count === 0
      ? []
      : { capture: m.sorties_capture, hold: m.sorties_hold, copy: m.sorties_copy }[move]({ count });
  });
  const all = listed([...deeds, ...(raided.size > 0 ? [m.sorties_raid({ who: listed([...raided]) })] : [])]);
  return (account.won ? m.sorties_in_vain : m.sorties_won)({ red, deeds: all });
}

function choiceWords({ table, voters }: DawnSummary, { account, all }: Narration): string {
  const [first] = account.chosen;
  const row = table.find(({ n, value }) => n === first?.n && value === first.value);
  if (first === undefined || row === undefined) return m.chosen_none();
  const about = { who: all(voters[table.indexOf(row)] ?? []), pair: pairSign(first) };
  return row.provers?.length === 0 ? m.dawn_chosen_unseen(about) : m.dawn_chosen(about);
}

/** The reader's `own` mistake if it is a cause, or else the first cause. Empty if there is none. */
function causeWords(own: Mistake | null, telling: Narration): string {
  const causes = causesIn(telling.account);
  const cause = causes.find((one) => one === own) ?? causes[0];
  return cause ? telling.causeWords(cause, (one) => mistakeWords(one, telling)) : '';
}

/** How the rounds came to one time. Empty if no other round had a part in it. */
function savingWords(dawn: DawnSummary, { account: { chosen }, who }: Narration): string {
  const { carry, overtaken } = dawn;
  if (carry === null)
    return overtaken && chosen[0] ? m.dawn_overtaken({ pair: pairSign(overtaken), ...chosen[0] }) : '';
  const { from, into, fate } = carry;
  const general = who(carry.general.seat, carry.general.seq);
  const officer = who(carry.officer.seat, carry.officer.seq);
  if (fate === 'failed') return m.dawn_adopted({ reporter: general, who: officer, value: from.value });
  const carried = isSequel(dawn) ? m.dawn_carried_again : m.dawn_carried;
  return (fate === 'chosen' ? carried : m.dawn_carried_unchosen)({ general, officer, ...from, into });
}

/** Who told these armies their times. */
function newsWords(armies: DawnSummary['armies'], { who, cast }: Narration): string {
  const told = new Map<string, { teller: string; value: string; armies: DawnSummary['armies'] }>();
  for (const army of armies) {
    const { source, value } = army;
    if (source === null || typeof source === 'string' || value === null) continue;
    const key = `${source.seat} ${value}`;
    told.set(key, { teller: who(source.seat, source.seq), value, armies: [...(told.get(key)?.armies ?? []), army] });
  }
  const all = [...told.values()].map((one) => m.dawn_told({ ...one, armies: armiesWords(one.armies) }));
  return sentences(all.slice(0, 2).map(cast.sentence));
}

/** The note under an army's order, which says how the army knew. It is red after a mistake, so then it names nobody else. */
export function orderSourceWords({ army, source, hasErred }: ArmyOrderSource, { account, who }: Narration): string {
  if (source === 'guess') return m.army_guessed();
  if (hasErred) return m.army_hasty();
  if (source === null) return '';
  if (source !== 'proof') return m.army_told({ who: who(source.seat, source.seq) });
  const prover = account.known.find(({ seat }) => armyOf(seat) === army);
  return prover ? m.army_proved({ who: who(prover.seat, prover.seq) }) : '';
}

/** The one takeaway that stays on screen after dawn's reveal. */
export function dawnTakeawayWords(
  dawn: DawnSummary,
  part: PlayerDebrief,
  summary: GameSummary,
  telling: Narration,
): string {
  const { carry, unaware } = dawn;
  const { account, who } = telling;
  const cause = causeWords(part.mistake, telling);
  if (cause !== '') return sentences([cause, dawn.isScripted && m.dawn_as_scripted()]);
  if (dawn.sorties.length > 0 && account.mistakes.length === 0 && !account.isStopped)
    return sortiesWords(dawn, telling);
  const value = account.chosen[0]?.value;
  if (!account.won || value === undefined || account.ending === 'most') return summary.cause[0] ?? '';
  const mistake = part.mistake ?? account.mistakes[0];
  if (mistake !== undefined) return sentences([mistakeWords(mistake, telling), m.dawn_harmless()]);
  const [slow] = account.slowMoves;
  if (slow !== undefined) return slowWords(slow, telling);
  if (account.isStory && unaware !== null)
    return m.dawn_unaware({ who: who(unaware.seat, unaware.seq), held: unaware.pair.value, value });
  // A player whom the referee has stopped isn't praised for what they then did instead.
  if (summary.ownMistake) return m.dawn_final({ value });
  // Nearly every battle carries a time into a later round, so that is the takeaway only the first time.
  const { move } = part;
  if (move !== null && (move.hasSlipped || !move.isFirst || carry === null)) return moveWords(move)[0];
  return savingWords(dawn, telling) || m.dawn_final({ value });
}

/** The reader's own mistake, if the `takeaway` is about something else. */
export function untoldMistakeWords({ mistake }: PlayerDebrief, takeaway: string, telling: Narration): string {
  const words = mistake === null ? '' : mistakeWords(mistake, telling);
  return takeaway.includes(words) ? '' : telling.cast.sentence(words);
}

function moveWords({ kind, n, value, instead = '' }: KeyMove): readonly [done: string, question: string] {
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

export function questionWords(whatIf: AlternativeGame): string {
  if (whatIf.type === 'tempted') return moveWords(whatIf.move)[1];
  if (whatIf.type === 'unlucky') return m.what_if_unlucky();
  const { corrected, others } = whatIf;
  return corrected.every(({ world }) => world)
    ? m.had_dry()
    : m.what_if_corrected({ count: corrected.length + others.length });
}

export function whatIfAnswerWords(whatIf: AlternativeGame, { who, cast }: Narration): string {
  if (whatIf.type !== 'corrected') return m.what_if_alone(whatIf);
  const { corrected, others } = whatIf;
  const isGuess = corrected[0]?.severity === 'belief';
  const broken = corrected.filter(({ world, severity }) => !world && severity !== 'belief');
  const culprits = [...new Set(others.map(({ by, seq }) => who(by, seq)))];
  return sentences([
    ...new Set(broken.map(({ rule }) => ruleExplanation(rule, 'right'))),
    others.length > 0 && cast.sentence(m.what_if_others({ count: others.length, who: listed(culprits) })),
    isGuess ? m.what_if_waited() : m.what_if_held(whatIf),
  ]);
}

export const featWords = (feat: Feat): string => messageFor(`feat_${feat.type}`, feat);
