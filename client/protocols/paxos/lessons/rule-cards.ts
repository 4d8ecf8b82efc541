/**
 * The rules on a player's rule card. Each one covers several of the referee's rules, and appears when its situation
 * first occurs. Its text states its own conditions, so it stays true for the rest of the game.
 */
import type { PlayerView } from '../../../../shared/protocols/paxos/play/view.ts';
import { isRequest, type LetterKind, type Request } from '../../../../shared/protocols/paxos/letters.ts';
import type { RuleId } from '../../../../shared/protocols/paxos/rules.ts';
import { isAcceptor, quorumOf } from '../../../../shared/engine/game/seats.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import { progress } from '../../../learning/progress/progress.svelte.ts';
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
    ids: ['G2', 'G10'],
    name: m.card_promise_name,
    term: m.terms_storage,
    words: () => m.card_promise(),
    isMet: (view) => hasReceived(view, 'prepare'),
  },
  {
    ids: ['G4', 'G5', 'G6'],
    name: m.card_report_name,
    words: () => m.card_report(),
    isMet: (view) => hasReceived(view, 'prepare'),
  },
  {
    ids: ['G8', 'G7', 'G9'],
    name: m.card_accept_name,
    words: () => m.card_accept(),
    isMet: (view) => hasReceived(view, 'accept'),
  },
  {
    ids: ['G3', 'G1', 'L1', 'L2'],
    name: m.card_reject_name,
    words: () => m.card_reject(),
    isMet: (view) => hasLowRequest(view) || hasSent(view, 'reject'),
  },
  { ids: ['G11'], name: m.rule_G11_name, words: () => m.card_shared(), isMet: hasSharedNumber },
];

const OF_OFFICERS: readonly CardRule[] = [
  {
    ids: ['O6'],
    name: m.rule_O6_name,
    term: m.terms_ballot,
    words: ({ seat, header }) => ownNumbersWords(seat, header),
    isMet: () => true,
  },
  {
    ids: ['O1', 'O2'],
    name: m.card_majority_name,
    term: m.terms_quorum,
    words: ({ header: { armies } }) => m.card_majority({ quorum: quorumOf(armies), armies }),
    isMet: (view) => hasSent(view, 'prepare') || hasSent(view, 'accept'),
  },
  {
    ids: ['O3', 'O4', 'O5'],
    name: m.card_time_name,
    term: m.terms_value,
    words: () => m.card_time(),
    isMet: (view) => hasReceived(view, 'promise'),
  },
  {
    ids: ['D3'],
    name: m.rule_D3_name,
    words: () => m.card_retry(),
    isMet: (view) => hasReceived(view, 'reject'),
  },
  {
    ids: ['O7'],
    name: m.rule_O7_name,
    term: m.terms_learner,
    words: ({ header: { armies } }) => m.card_claim({ quorum: quorumOf(armies), armies }),
    isMet: (view) => hasReceived(view, 'accepted') || view.knowledge.known.size > 0,
  },
];

const ANNOUNCE: CardRule = {
  ids: ['O8'],
  name: m.rule_O8_name,
  words: () => m.rule_O8_right(),
  isMet: (view) => view.knowledge.known.size > 0 || hasSent(view, 'announce'),
};

const ORDER: CardRule = {
  ids: ['X1'],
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
