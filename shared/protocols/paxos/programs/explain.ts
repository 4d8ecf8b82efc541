/** Explains the result of `check` to a programmer, in the textbook's terms. */
import type { RuleId, RuleIdWith } from '../rules.ts';
import { isProposer } from '#shared/engine/game/seats.ts';
import { acceptorAdvice } from './acceptor-advice.ts';
import { brokenRules } from './broken-rules.ts';
import { explainIgnored } from '#shared/learning/lab/ignored-fields.ts';
import { OUTPUT_FIELDS, type Input, type Output } from './lines.ts';
import { cut, json, listed } from '#shared/learning/lab/phrases.ts';
import { pair } from './phrases.ts';
import { proposerAdvice } from './proposer-advice.ts';
import { downAcceptors, sentNothing, diagnoseStall } from './stall.ts';
import { MAX_TIMEOUTS, type Exchange, type RemarkId, type Trial } from './trial.ts';
import { isSafeVariant, SAFE_VARIANTS } from './variants.ts';

type Explanation = readonly [mistake: string, reason: string];

/** The rules whose breach fails a check. Only a general or an officer can break them, since a program sends no announcement. */
type FailingRule = RuleIdWith<{ severity: 'unsafe' | 'belief'; by: 'general' | 'officer' }>;

/** The rules that a program can break among honest peers: what went wrong, and why it matters. Neither names a cause. */
const RULES: Readonly<Partial<Record<RuleId, Explanation>>> = {
  G1: [
    'The acceptor promised a number below one that it had already promised.',
    'Lowering the promise lets in proposals that it has promised to refuse.',
  ],
  G2: [
    'The acceptor sent a promise without storing it.',
    'The proposer relies on it, but only storage is sure to last.',
  ],
  G3: [
    'The acceptor accepted a proposal numbered below its promise.',
    'The proposer with the higher number relies on the promise to pick its value.',
  ],
  G4: [
    'A promise reported no accepted proposal, although the acceptor had accepted one.',
    'The proposer will feel free to overwrite a value that may be chosen.',
  ],
  G5: [
    'A promise reported something other than the highest-numbered proposal that the acceptor had accepted.',
    'The proposer picks its value by comparing the reported numbers.',
  ],
  G6: [
    'A promise reported a proposal, although the acceptor had not accepted any.',
    'The proposer may take that value in place of a chosen one.',
  ],
  G7: [
    'The acceptor stored an accepted proposal that it had not been asked to accept.',
    'Later promises will report it, and it may outrank a chosen value.',
  ],
  G8: [
    'The acceptor replied "accepted" without storing the proposal.',
    'The vote counts towards a majority, so every later promise must report it.',
  ],
  G9: [
    'The acceptor accepted a proposal without raising its promise to that number.',
    'An accept can arrive without its prepare. Unless "promised" rises too, an older accept can overwrite the vote.',
  ],
  G10: [
    'The acceptor lowered its stored promise, or erased its stored proposal.',
    'Proposers rely on its promises and votes for good.',
  ],
  G11: [
    'The acceptor promised one number to two different proposers.',
    'Both may then gather a majority, and propose different values under that number.',
  ],
  O1: [
    'The proposer sent an accept without promises for that number from a majority.',
    'Only a majority is sure to report a chosen value.',
  ],
  O2: [
    'The proposer counted promises for another number towards its majority.',
    'An old promise says nothing about what was accepted since.',
  ],
  O3: [
    'The proposer ignored the accepted proposal that the promises reported.',
    'That value may already be chosen. It may use its own value only if a majority reports none.',
  ],
  O4: [
    'The proposer took a reported value, but not the one with the highest number.',
    'If a value is chosen, the highest-numbered report carries it. A lower report may never have been chosen.',
  ],
  O5: [
    'The proposer sent two different values under one number.',
    'Later proposers cannot tell which of the two may be chosen.',
  ],
  O6: [
    "The proposer used a number that belongs to another proposer's series.",
    'If two proposers share a number, it can get two values.',
  ],
  O7: [
    'The proposer decided without knowing that a majority had accepted that proposal.',
    'Until a majority has accepted the same number and value, another value may be chosen.',
  ],
} satisfies Record<FailingRule, Explanation>;

const REMARKS: Readonly<Partial<Record<RuleId, string>>> = {
  G1: 'It sometimes promises a number below its stored promise, which cannot help that proposer.',
  L1: 'It sometimes rejects a request that it could grant, such as a repeated prepare. That costs a round.',
  L2: 'Some rejections do not state the promised number, so the proposer may retry with the wrong one.',
  D1: 'It sometimes stores a higher promise than it has made, so it may reject requests that it could grant.',
  D2: 'It sometimes stores a vote without telling the proposer, which may then need another round.',
  D3: 'It sometimes starts a round with a lower number than an earlier one, which acceptors are likely to reject. Store the highest number used, and continue above it.',
  D4: 'It sometimes takes a value that a majority of the promises allows, although another promise reported a higher-numbered one. The textbook takes the highest.',
} satisfies Record<RuleIdWith<{ severity: 'slow' | 'odd' }> | 'G1', string>;

/** How many lines of a stalled game to show. It repeats itself, so the beginning is enough. */
const STALLED_LINES = 10;

export const explainRemark = (id: RemarkId): string =>
  `Harmless (${id}): ${isSafeVariant(id) ? SAFE_VARIANTS[id] : (REMARKS[id] ?? '')}`;

const gameHeading = ({ setup }: Trial): string =>
  `The shortest game found, with the program as ${setup.seat} and ${setup.armies} acceptors (← in, → out):`;

const ignoredIn = ({ exchanges }: Trial): readonly string[] =>
  explainIgnored(
    exchanges.flatMap(({ output }) => output.ignored ?? []),
    OUTPUT_FIELDS,
  );

/** Describes the game that led to a breakdown, up to the input that got no valid answer. */
export function explainBreakdown(trial: Trial): string {
  const { exchanges, breakdown } = trial;
  const isUnanswered = breakdown !== null && breakdown.input !== exchanges.at(-1)?.input;
  const last = isUnanswered
    ? [...describeArrival(breakdown.input as Input, exchanges.length), '  → no valid answer']
    : [];
  return [gameHeading(trial), ...exchanges.flatMap(describe), ...last, ...ignoredIn(trial)].join('\n');
}

export function explainFailure(trial: Trial): string {
  const { setup, exchanges, stalledAt } = trial;
  const game = gameHeading(trial);
  if (stalledAt !== null) return explainStall(trial, stalledAt, game);
  const rules = brokenRules(trial);
  const heading = rules.map((rule) => `Rule ${rule} is broken. ${RULES[rule]?.join('\n') ?? ''}`);
  const advice = rules.flatMap((rule) => (isProposer(setup.seat) ? proposerAdvice : acceptorAdvice)(rule, trial));
  return [...heading, '', game, ...exchanges.flatMap(describe), ...ignoredIn(trial), ...new Set(advice)].join('\n');
}

function explainStall(trial: Trial, stalledAt: number, game: string): string {
  const { exchanges } = trial;
  const { advice, shownBy, rule } = diagnoseStall(trial);
  const down = downAcceptors(trial);
  const calm = [
    '  From here on, rivals are silent and nothing is lost.',
    ...(down.length > 0 ? [`${listed(down)} ${down.length === 1 ? 'is' : 'are'} down.`] : []),
  ].join(' ');
  const usual = stalledAt + (sentNothing(exchanges.slice(stalledAt)) ? 2 : STALLED_LINES);
  const shown = exchanges.slice(0, shownBy === undefined ? usual : exchanges.indexOf(shownBy) + 1);
  return [
    `No progress. Nothing was decided within ${MAX_TIMEOUTS} timeouts after the faults had stopped.`,
    ...(rule === undefined ? [] : [`Rule ${rule} is broken. The acceptor rejected a request that it could grant.`]),
    '',
    game,
    ...shown.flatMap((exchange, i) => [...(i === stalledAt ? [calm] : []), ...describe(exchange, i)]),
    '  … and so on',
    ...ignoredIn(trial),
    ...advice,
  ].join('\n');
}

function describe({ input, output }: Exchange, index: number): readonly string[] {
  const answer = describeOutput(output, input).join('; ') || 'nothing';
  const ignored = output.ignored === undefined ? '' : ` (ignored: ${cut(output.ignored.map(json).join(', '), 60)})`;
  return [...describeArrival(input, index), `  → ${answer}${ignored}`];
}

function describeArrival(input: Input, index: number): readonly string[] {
  const crash = input.type === 'init' && index > 0 ? ['  The program crashes and restarts.'] : [];
  return [...crash, `  ← ${describeInput(input)}`];
}

function describeInput(input: Input): string {
  switch (input.type) {
    case 'init': {
      const { stored, value, first = 0, step = 0 } = input;
      const numbers = `numbers ${first}, ${first + step}, ${first + 2 * step}, …`;
      return `init, stored ${json(stored)}${value === undefined ? '' : `, value ${json(value)}, ${numbers}`}`;
    }
    case 'timeout':
      return 'timeout';
    case 'prepare':
      return `prepare(${input.n}) from ${input.from}`;
    case 'accept':
    case 'accepted':
      return `${input.type}${pair(input)} from ${input.from}`;
    case 'promise':
      return `promise(${input.n}, accepted ${pair(input.accepted)}) from ${input.from}`;
    case 'reject':
      return `reject(${input.n}, promised ${input.promised}) from ${input.from}`;
  }
}

function describeOutput(output: Output, input: Input): readonly string[] {
  const { reply, send, decide } = output;
  const parts = 'store' in output ? [`store ${json(output.store)}`] : [];
  if (reply !== null && (input.type === 'prepare' || input.type === 'accept')) {
    if (reply.kind === 'promise') parts.push(`promise(${input.n}, accepted ${pair(reply.accepted)})`);
    else if (reply.kind === 'reject') parts.push(`reject(${input.n}, promised ${reply.promised})`);
    else if (input.type === 'accept') parts.push(`accepted${pair(input)}`);
  }
  const addressees = new Map<string, Set<string>>();
  for (const proposal of send) {
    const message = proposal.type === 'prepare' ? `prepare(${proposal.n})` : `accept${pair(proposal)}`;
    addressees.set(message, (addressees.get(message) ?? new Set<string>()).add(proposal.to));
  }
  for (const [message, to] of addressees) parts.push(`${message} to ${[...to].join(', ')}`);
  return decide === null ? parts : [...parts, `decide${pair(decide)}`];
}
