/** What the red army does besides delaying letters. Each trick strikes only a few times, so it can't stall a battle. */
import type { Messenger } from '#shared/engine/game/network.ts';
import type { TimedEvents } from '#shared/engine/game/protocol.ts';
import { isProposer } from '#shared/engine/game/seats.ts';
import type { Letter } from '../letters.ts';
import { knowledgeOf } from '../referee.ts';
import { OPENINGS } from './deal.ts';
import type { Situation } from './field.ts';
import { RAID_DOWN_MS, type CunningState } from './memory.ts';

/**
 * Adds a duplicate messenger where the opening calls for one. A duplicated promise makes too few promises look like a
 * quorum. In a set's copy battle, the hero's proposals are duplicated too.
 */
export function withCopy({ header }: CunningState, letter: Letter, drawn: readonly Messenger[]): readonly Messenger[] {
  const { opening, trick, hero, few, many } = header.ambush;
  const [first] = drawn;
  const isCopied =
    letter.kind === 'promise'
      ? letter.from === (letter.accepted === null ? letter.to === hero && many.at(-1) : few[0])
      : letter.kind === 'accept' && trick === 'copy' && letter.from === hero;
  if (!OPENINGS[opening].copiedPromise || !isCopied || first === undefined || first.due === null) return drawn;
  return [...drawn, { ...first, copy: drawn.length + 1, due: first.due + header.valley.walk[0] }];
}

/** The capture or the raid that is due now, if any. `held` are the messengers that the red army holds. */
export function dueStrike(field: Situation, held: readonly Messenger[], at: number): TimedEvents | null {
  const { header, isLossless } = field.state;
  const trick = isLossless ? undefined : header.ambush.trick;
  const events = trick === 'capture' ? captures(field, held) : trick === 'raid' ? raids(field, at) : [];
  return events.length === 0 ? null : { at, events };
}

/**
 * Captures the winner's prepares that were held back from the few, and the acceptances that would prove its time.
 * Acceptances are captured only once another round has adopted the time. Until then, they are needed to split the armies
 * after a mistake.
 */
function captures({ state, survey, won }: Situation, held: readonly Messenger[]): TimedEvents['events'] {
  if (won === undefined) return [];
  const later = survey.rounds.filter(({ n, value }) => n > won.n && value !== null);
  const isAdopted = later.length > 0 && later.every(({ value }) => value === won.value);
  return held.flatMap(({ letter: id, copy }) => {
    const letter = state.memory.letters.get(id);
    const isPrey = letter?.kind === 'prepare' || (letter?.kind === 'accepted' && isAdopted);
    return isPrey && survey.roundOf(letter) === won ? [{ type: 'captured', letter: id, copy } as const] : [];
  });
}

/**
 * Raids the winner's officer halfway through its round, and any person who has accepted its time, who keeps only their
 * notebook. The plans can't handle unanswered requests or evidence being lost in a raid, so a seat that has either is
 * spared.
 */
function raids(field: Situation, at: number): TimedEvents['events'] {
  const { state, survey, won, voters } = field;
  if (won === undefined || state.memory.raided.size > 0 || survey.isChosen(won)) return [];
  const { evidence, told } = knowledgeOf(state.referee, won.officer);
  if (evidence.has(won.n) || told.size > 0 || survey.announced.size > 0) return [];
  const generals = voters.filter((one) => field.isPerson(one) && survey.open.every(({ to }) => to !== one));
  return [won.officer, ...generals].map((seat) => ({
    type: 'crashed',
    seat,
    due: at + (isProposer(seat) ? RAID_DOWN_MS.officer : RAID_DOWN_MS.general),
  }));
}
