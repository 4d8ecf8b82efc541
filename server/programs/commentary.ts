import compile from 'icu-minify/compile';
import errors from '#shared/messages/ui/words/errors/en.json' with { type: 'json' };
import rules from '#shared/messages/ui/words/rules/en.json' with { type: 'json' };
import { formatMessage, type Params } from '#shared/messages/format.ts';
import { inVocabulary, type Vocabulary } from '#shared/messages/marks.ts';
import type { Violation } from '#shared/engine/game/verdict.ts';
import { accountOf } from '#shared/protocols/paxos/account/account.ts';
import type { PlayerEvent } from '#shared/protocols/paxos/play/redact.ts';
import type { Verdict } from '#shared/protocols/paxos/judge/verdict.ts';
import type { Letter, Pair } from '#shared/protocols/paxos/letters.ts';
import { RULES } from '#shared/protocols/paxos/rules.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { Input } from '#shared/protocols/paxos/programs/lines.ts';
import type { ProgramMove } from '#shared/protocols/paxos/programs/seat.ts';
import type { Refused } from '#shared/wire/refusal.ts';

const MESSAGES: Readonly<Record<string, string>> = { ...errors, ...rules };

export function inputWords(input: Input): string {
  if (input.type === 'init') return input.stored === null ? '← init' : '← init, with what the program stored';
  if (input.type === 'timeout') return '← timeout';
  return `← ${messageWords(input.type, input)} from ${input.from}`;
}

/** Null for an event that needs no comment. */
export function eventCommentary(event: PlayerEvent): string | null {
  switch (event.type) {
    case 'sent':
      return event.letter.kind === 'announce' ? null : sentWords(event.letter);
    case 'answered':
      return event.reply === null ? '→ no reply' : sentWords(event.reply);
    case 'delivered':
      return event.letter.kind === 'announce' ? `${event.letter.from} announces ${event.letter.value}.` : null;
    case 'claimed':
      return `Claimed that ${pairWords(event)} is chosen.`;
    case 'ordered':
      return `${event.by} orders ${event.value === null ? 'the army to hold' : `the attack at ${event.value}`}.`;
    case 'wrote':
      return event.world === true ? 'The lesson has erased the stable storage.' : null;
    case 'crashed':
      return 'The seat has been raided. The program restarts when it recovers.';
    case 'paused':
      return 'The game is paused.';
    case 'resumed':
      return 'The game continues.';
    default:
      return null;
  }
}

export function refusedMoveWords(move: ProgramMove, refusal: Refused): string {
  const what = move.type === 'answer' ? 'answer was neither stored nor sent' : `${move.type} was refused`;
  return `The program's ${what}. ${refusalCommentary(refusal)}`;
}

export function refusalCommentary({ code, params }: Refused): string {
  if (code === 'blocked') return `The guided level blocks ${ruleWords(String(params['rule']))}`;
  if (code === 'bad-request' && String(params['at']).endsWith('value')) {
    return 'A value must be the one from init, or one that the program has received.';
  }
  return say(`refusal_${code.replaceAll('-', '_')}`, 'story', params) ?? `The server refused it (${code}).`;
}

export function verdictWords(verdict: Verdict, seat: Seat): string {
  const { outcome, chosen, mistakes, slowMoves, safeMoves } = accountOf(verdict, null);
  const values = [...new Set(chosen.map(({ value }) => value))].join(' and ');
  const result = {
    consensus: `consensus on ${values}`,
    undecided: 'no value was chosen',
    broken: `agreement was broken, because ${values} were chosen`,
  }[outcome];
  const rulesIn = (moves: readonly Violation[]): readonly string[] => [
    ...new Set(moves.flatMap(({ by, rule }) => (by === seat ? [ruleWords(rule)] : []))),
  ];
  const broken = rulesIn(mistakes).map((rule) => `${seat} broke ${rule}`);
  return [
    // Scripts may match this line, so it keeps the judge's own terms.
    `Verdict: ${result}. The battle was a ${verdict.battle.outcome}.`,
    ...(broken.length === 0 ? [`${seat} broke no rule.`] : broken),
    ...rulesIn([...slowMoves, ...safeMoves]).map(
      (rule) => `${seat} made a safe move that differs from the textbook's, ${rule}`,
    ),
  ].join('\n');
}

function ruleWords(id: string): string {
  const severity = RULES.find((rule) => rule.id === id)?.severity;
  const [done, right] = ['done', 'right'].map((part) => say(`rule_${id}_${part}`, 'textbook') ?? '');
  return `${id} (${severity}): ${done}\n  Do this instead: ${right}`;
}

const pairWords = ({ n, value }: Pair): string => `(${n}, ${value})`;
const sentWords = (letter: Exclude<Letter, { kind: 'announce' }>): string =>
  `→ ${messageWords(letter.kind, letter)} to ${letter.to}`;

interface Content {
  readonly n: number;
  readonly value?: string;
  readonly accepted?: Pair | null;
  readonly promised?: number;
}

function messageWords(kind: string, { n, value, accepted, promised }: Content): string {
  const detail =
    value ?? (accepted ? `accepted ${pairWords(accepted)}` : promised === undefined ? null : `promised ${promised}`);
  return `${kind}(${detail === null ? n : `${n}, ${detail}`})`;
}

function say(id: string, vocabulary: Vocabulary, params?: Params): string | null {
  const message = MESSAGES[id];
  return message === undefined ? null : formatMessage(compile(inVocabulary(vocabulary, message)), 'en', params);
}
