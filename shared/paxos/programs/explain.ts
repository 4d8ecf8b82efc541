/** Explains the result of `check` to a programmer, in the textbook's terms. */
import type { Pair } from '../letters.ts';
import { officerIn } from '../referee.ts';
import type { RuleId } from '../rules.ts';
import { acceptorOf, isProposer } from '../../game/seats.ts';
import { countIn } from '../tally.ts';
import { brokenRules } from './check.ts';
import { cut, type Input, type Output } from './lines.ts';
import { MOST_TIMEOUTS, type Exchange, type Trial } from './trial.ts';

/** The rules that a program can break among honest peers: what went wrong, and why it matters. */
const RULES: Readonly<Partial<Record<RuleId, readonly [mistake: string, reason: string]>>> = {
  G1: [
    'The acceptor promised a number below one that it had already promised.',
    'Reject or ignore such a prepare. Lowering the promise lets in proposals that it has promised to refuse.',
  ],
  G2: [
    'The acceptor sent a promise without storing it.',
    'Put the new number in "store" in the same answer, or a crash will make it forget the promise.',
  ],
  G3: [
    'The acceptor accepted a proposal numbered below its promise.',
    'Reject or ignore it. The proposer with the higher number relies on the promise to pick its value.',
  ],
  G4: [
    'A promise reported no accepted proposal, although the acceptor had accepted one.',
    'Report it, or the proposer will feel free to overwrite a value that may be chosen.',
  ],
  G5: [
    'A promise reported something other than the highest-numbered proposal that the acceptor had accepted.',
    'Report that proposal with its own number and value, because the proposer compares the numbers.',
  ],
  G6: [
    'A promise reported a proposal, although the acceptor had not accepted any.',
    'Report null until it accepts one. Remember that init clears everything except "stored".',
  ],
  G7: [
    'The acceptor stored an accepted proposal that it had not been asked to accept.',
    'Only an accept may change "accepted", and only to that accept\'s number and value.',
  ],
  G8: [
    'The acceptor replied "accepted" without storing the proposal.',
    'The vote counts towards a majority, so later promises must report it, even after a crash.',
  ],
  G9: [
    'The acceptor accepted a proposal without raising its promise to that number.',
    'An accept can arrive without its prepare. Unless "promised" rises too, an older accept can overwrite the vote.',
  ],
  G10: [
    'The acceptor lowered its stored promise, or erased its stored proposal.',
    '"store" replaces the whole storage, so write both fields each time, and start from "stored" after init.',
  ],
  O1: [
    'The proposer sent an accept without promises for that number from a majority.',
    'Count distinct acceptors, because a reply can arrive twice. Only a majority is sure to report a chosen value.',
  ],
  O2: [
    'The proposer counted promises for another number towards its majority.',
    'An old promise says nothing about what was accepted since. Check n, and start each round with no promises.',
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
    'The first accept fixes the value. Ignore later promises, and store the number so that no crash makes it reuse one.',
  ],
  O6: [
    "The proposer used a number that belongs to another proposer's series.",
    'Use only first, first + step, and so on. If two proposers share a number, it can get two values.',
  ],
  O7: [
    'The proposer decided without knowing that a majority had accepted that proposal.',
    'Count distinct acceptors that accepted the same number and value. Votes in different rounds do not add up.',
  ],
};

const REMARKS: Readonly<Partial<Record<RuleId, string>>> = {
  G1: 'It sometimes promises a number below its stored promise, which cannot help that proposer.',
  L1: 'It sometimes rejects a request that it could grant, such as a repeated prepare. That costs a round.',
  L2: 'Some rejections do not state the promised number, so the proposer may retry with the wrong one.',
  D1: 'It sometimes stores a higher promise than it has made.',
  D2: 'It sometimes stores a vote without telling the proposer.',
  D3: 'It sometimes starts a round with a lower number than an earlier one.',
  D4: 'It sometimes takes a value that is safe, but not the highest-numbered of all the reports.',
};

/** A stalled game repeats itself, so its beginning is enough. */
const STALLED_LINES = 10;

export const explainRemark = (rule: RuleId): string => `Harmless (${rule}): ${REMARKS[rule] ?? ''}`;

export function explainFailure(trial: Trial): string {
  const { setup, exchanges, stalledAt } = trial;
  const heading =
    stalledAt === null
      ? brokenRules(trial).map((rule) => `Rule ${rule} is broken. ${RULES[rule]?.join('\n') ?? ''}`)
      : [noProgress(trial)];
  const isMute = exchanges.every(({ output }) => output.reply === null && output.send.length === 0);
  const shown = exchanges.slice(0, stalledAt === null ? undefined : stalledAt + (isMute ? 2 : STALLED_LINES));
  const lines = shown.flatMap((exchange, i) => [
    ...(i === stalledAt && i > 1 ? ['  From here on, rivals are silent and nothing is lost.'] : []),
    ...describe(exchange, i),
  ]);
  return [
    ...heading,
    '',
    `The shortest game found, with the program as ${setup.seat} and ${setup.armies} acceptors (← in, → out):`,
    ...lines,
    ...(stalledAt === null ? factsOf(trial) : [isMute ? 'The program never sent a message.' : '  … and so on']),
  ].join('\n');
}

function noProgress({ setup }: Trial): string {
  const advice = isProposer(setup.seat)
    ? 'Start a round with a higher number at every timeout, and write "decide" once a majority has accepted.'
    : 'The proposer needs this acceptor for a majority, so it must promise and accept whenever the rules allow.';
  return `No progress. Nothing was decided within ${MOST_TIMEOUTS} timeouts, with no rivals and no lost messages.\n${advice}`;
}

/** What a proposer held when it broke the rule. An acceptor's state can be read from its answers. */
function factsOf(trial: Trial): readonly string[] {
  const { setup, referee, exchanges } = trial;
  const output = exchanges.at(-1)?.output;
  if (!isProposer(setup.seat) || output === undefined) return [];
  const { proposer, knowledge } = officerIn(referee, setup.seat);
  const rules = brokenRules(trial);
  const majority = `A majority is ${referee.quorum}.`;
  if (rules.includes('O7') && output.decide !== null) {
    const votes = countIn(knowledge.evidence, output.decide);
    return [`Acceptors known to have accepted exactly ${pair(output.decide)}, with that number: ${votes}. ${majority}`];
  }
  const n = output.send.find(({ type }) => type === 'accept')?.n;
  if (n === undefined || !(rules.includes('O1') || rules.includes('O2'))) return [];
  const promisers = [...(proposer.promises.get(n)?.keys() ?? [])].map(acceptorOf);
  return [`Promises for number ${n} had arrived from: ${promisers.join(', ') || 'nobody'}. ${majority}`];
}

const json = (value: unknown): string => cut(JSON.stringify(value), 100);
const pair = (one: Pair | null): string => (one === null ? 'none' : `(${one.n}, ${json(one.value)})`);

function describe({ input, output }: Exchange, index: number): readonly string[] {
  const crash = input.type === 'init' && index > 0 ? ['  The program crashes and restarts.'] : [];
  return [...crash, `  ← ${describeInput(input)}`, `  → ${describeOutput(output, input).join('; ') || 'nothing'}`];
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
