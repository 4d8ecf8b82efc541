/**
 * The rules on a player's rule card. Each one covers several of the referee's rules, and appears when its situation
 * first occurs. Its text states its own conditions, so it stays true for the rest of the game.
 */
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import { isRequest, type LetterKind, type Request } from '#shared/protocols/paxos/letters.ts';
import { RULE_IDS, type RuleId } from '#shared/protocols/paxos/rules.ts';
import { isAcceptor, quorumOf } from '#shared/engine/game/seats.ts';
import { m } from '#messages';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import { ownNumbersWords } from '../words/own-numbers.ts';

export interface CardRule {
  /** The referee's rules that this one covers. The first identifies it, and supplies its reason. */
  readonly ids: readonly [RuleId, ...RuleId[]];
  readonly name: () => string;
  /** The textbook's word for what the rule is about. */
  readonly term?: () => string;
  readonly words: (view: PlayerView) => string;
  readonly isMet: (view: PlayerView) => boolean;
}

/** Where a rule is on the card: under its own name, under another rule's, or nowhere, because breaking it does no harm. */
const SHOWN_UNDER: Readonly<Record<RuleId, RuleId | null>> = {
  G1: 'G3',
  G2: 'G2',
  G3: 'G3',
  G4: 'G4',
  G5: 'G4',
  G6: 'G4',
  G7: 'G8',
  G8: 'G8',
  G9: 'G8',
  G10: 'G2',
  G11: 'G11',
  O1: 'O1',
  O2: 'O1',
  O3: 'O3',
  O4: 'O3',
  O5: 'O3',
  O6: 'O6',
  O7: 'O7',
  O8: 'O8',
  X1: 'X1',
  L1: 'G3',
  L2: 'G3',
  D1: null,
  D2: null,
  D3: 'D3',
  D4: null,
};

const coveredBy = (first: RuleId): CardRule['ids'] => [
  first,
  ...RULE_IDS.filter((id) => id !== first && SHOWN_UNDER[id] === first),
];

const hasReceived = ({ received }: PlayerView, kind: LetterKind): boolean =>
  [...received.values()].some(({ letter }) => letter.kind === kind);
const hasSent = ({ sent }: PlayerView, kind: LetterKind): boolean => sent.some((letter) => letter.kind === kind);
const requestsIn = ({ received }: PlayerView): readonly Request[] =>
  [...received.values()].map(({ letter }) => letter).filter(isRequest);

/** A request was overtaken by a higher number, either in the valley or while it lay unanswered. */
function hasLowRequest(view: PlayerView): boolean {
  let highest = 0;
  for (const { id, n } of requestsIn(view)) {
    if (n < highest || (n < view.acceptor.promised && view.received.get(id)?.answered === false)) return true;
    highest = n;
  }
  return false;
}

function hasSharedNumber(view: PlayerView): boolean {
  const prepares = requestsIn(view).filter(({ kind }) => kind === 'prepare');
  const askers = new Map(prepares.map(({ n, from }) => [n, from]));
  return prepares.some(({ n, from }) => askers.get(n) !== from);
}

const OF_GENERALS: readonly CardRule[] = [
  {
    ids: coveredBy('G2'),
    name: m.card_promise_name,
    term: m.terms_storage,
    words: () => m.card_promise(),
    isMet: (view) => hasReceived(view, 'prepare'),
  },
  {
    ids: coveredBy('G4'),
    name: m.card_report_name,
    words: () => m.card_report(),
    isMet: (view) => hasReceived(view, 'prepare'),
  },
  {
    ids: coveredBy('G8'),
    name: m.card_accept_name,
    words: () => m.card_accept(),
    isMet: (view) => hasReceived(view, 'accept'),
  },
  {
    ids: coveredBy('G3'),
    name: m.card_reject_name,
    words: () => m.card_reject(),
    isMet: (view) => hasLowRequest(view) || hasSent(view, 'reject'),
  },
  { ids: coveredBy('G11'), name: m.rule_G11_name, words: () => m.card_shared(), isMet: hasSharedNumber },
];

const OF_OFFICERS: readonly CardRule[] = [
  {
    ids: coveredBy('O6'),
    name: m.rule_O6_name,
    term: m.terms_ballot,
    words: ({ seat, header }) => ownNumbersWords(seat, header),
    isMet: () => true,
  },
  {
    ids: coveredBy('O1'),
    name: m.card_majority_name,
    term: m.terms_quorum,
    words: ({ header: { armies } }) => m.card_majority({ quorum: quorumOf(armies), armies }),
    isMet: (view) => hasSent(view, 'prepare') || hasSent(view, 'accept'),
  },
  {
    ids: coveredBy('O3'),
    name: m.card_time_name,
    term: m.terms_value,
    words: () => m.card_time(),
    isMet: (view) => hasReceived(view, 'promise'),
  },
  {
    ids: coveredBy('D3'),
    name: m.rule_D3_name,
    words: () => m.card_retry(),
    isMet: (view) => hasReceived(view, 'reject'),
  },
  {
    ids: coveredBy('O7'),
    name: m.rule_O7_name,
    term: m.terms_learner,
    words: ({ header: { armies } }) => m.card_claim({ quorum: quorumOf(armies), armies }),
    isMet: (view) => hasReceived(view, 'accepted') || view.knowledge.known.size > 0,
  },
];

const ANNOUNCE: CardRule = {
  ids: coveredBy('O8'),
  name: m.rule_O8_name,
  words: () => m.rule_O8_right(),
  isMet: (view) => view.knowledge.known.size > 0 || hasSent(view, 'announce'),
};

const ORDER: CardRule = {
  ids: coveredBy('X1'),
  name: m.rule_X1_name,
  words: () => m.card_order(),
  isMet: ({ ends, knowledge }) => ends !== null || knowledge.known.size + knowledge.told.size > 0,
};

/** All rules that this seat's card can show. */
export function cardRulesOf({ seat, header }: Pick<PlayerView, 'seat' | 'header'>): readonly CardRule[] {
  if (header.letters === 'announcements') return [ORDER];
  return [...(isAcceptor(seat) ? OF_GENERALS : OF_OFFICERS), ANNOUNCE, ORDER];
}

export const encounteredRules = (view: PlayerView): readonly CardRule[] =>
  cardRulesOf(view).filter(({ isMet }) => isMet(view));

/** Names the rules that the card hasn't shown yet. Undefined if there are none. */
export function newRulesWords(view: PlayerView): string | undefined {
  const names = encounteredRules(view).flatMap(({ ids, name }) => (progress.hasShown(ids[0]) ? [] : [name()]));
  return names.length === 0 ? undefined : m.lesson_rules_news({ names: names.join(m.list_comma()) });
}
