/**
 * npm run --silent bench -- march [MARCHES] [--records DIR]
 *
 * Six players march on the real host in simulated time, in each way of playing. Prints tables, then one line of JSON.
 *
 * Each player sees only their own page, and takes 3–7 s a move. The figures leave out the first night, when the referee blocks
 * mistakes. `resends` is the share of the officers' moves that repeat a request, and `refusals` the share of the letters, or pages of
 * long letters, that a general must refuse. `forts` compares the `STYLES` by the mean number of forts taken in a row, out of twelve.
 * Each of them changes one thing in `usual`, and plays half as many marches. `--records` saves the first five marches of `usual`.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { writeRecord } from '#shared/engine/game/record.ts';
import { isAcceptor } from '#shared/engine/game/seats.ts';
import { readRecord } from '#shared/engine/judge/judge.ts';
import { isRequest } from '#shared/protocols/paxos/letters.ts';
import {
  isPointlessToAnswer,
  nextMarchMove,
  DEFAULT_STRATEGY,
  type Strategy,
} from '#shared/protocols/paxos/march/bots.ts';
import { mayAccuse } from '#shared/protocols/paxos/march/decide.ts';
import { fortStepsOf, type MarchMove, type PageAnswer } from '#shared/protocols/paxos/march/events.ts';
import { atFort, fortOwner } from '#shared/protocols/paxos/march/header.ts';
import { outline } from '#shared/protocols/paxos/march/outline.ts';
import { protocol } from '#shared/protocols/paxos/march/protocol.ts';
import { firstOpenFort, type MarchView } from '#shared/protocols/paxos/march/view.ts';
import { advisedAnswer, hintsOn } from '#shared/protocols/paxos/play/help.ts';
import { campaignSettings } from '#shared/engine/room/campaign.ts';
import { march, muster, type Habits } from './support/marcher.ts';
import { SimulatedHost } from './support/simulated-host.ts';
import { report, type Targets } from './support/targets.ts';
import { isVanguards } from '#shared/protocols/paxos/forts.ts';

const TARGETS: Targets = {
  generalsWait: {
    most: 0.4,
    about: 'The share of the time with no useful move. Clearing the vanguard’s stale letters counts as waiting.',
  },
  officersWait: { most: 0.4, about: 'The same for loyal officers.' },
  turncoatWaits: { most: 0.4, about: 'The same for the turncoat.' },
  adopted: { least: 0.3, about: 'The share of proposals that must carry a reported time.' },
  turncoatWins: {
    least: 0.25,
    most: 0.6,
    about: 'The share of last nights that the turncoat wins, when each player votes once without talking.',
  },
};

interface Style extends Partial<Strategy> {
  readonly pace?: Habits['pace'];
  /** General 1 says yes to everything, once mistakes play out. */
  readonly careless?: true;
  /** Officer 1 orders one attack a night without proof, and thinks no more of that fort. */
  readonly hasty?: true;
}

const STYLES: Readonly<Record<string, Style>> = {
  usual: {},
  // Of the officers, who usually write to a majority, and take over a friend's fort that lags.
  neverResend: { patience: Infinity },
  resendAtOnce: { patience: 5000 },
  allThree: { writesToAll: true },
  neverTakeOver: { takeOver: Infinity },
  // Of the generals.
  oldestFirst: { triage: false },
  noHorse: { horse: false },
  // One general says yes to everything and reports nothing.
  carelessGeneral: { careless: true },
  slowPlayers: { pace: [5000, 11_000] },
  // Usually, officers send long letters for their own forts. Here nobody sends one, or each asks for the whole road.
  fortByFort: { leads: 'fort' },
  everyoneLeads: { leads: 'road' },
  // One order a night has no proof.
  oneWrongOrder: { hasty: true },
};

/** Of the usual way. */
const MARCHES_RECORDED = 5;

function readArguments(): { readonly marches: number; readonly records: string | undefined } {
  try {
    const { values, positionals } = parseArgs({ options: { records: { type: 'string' } }, allowPositionals: true });
    const marches = Number(positionals[0] ?? 50);
    if (!Number.isInteger(marches) || marches < 1)
      throw new Error('The number of marches must be a whole number from 1.');
    if (values.records !== undefined) mkdirSync(values.records, { recursive: true });
    return { marches, records: values.records };
  } catch (error) {
    console.error(`${(error as Error).message}\nUsage: npm run --silent bench -- march [MARCHES] [--records DIR]`);
    return process.exit(2);
  }
}

const { marches, records } = readArguments();

/** Means of named samples. */
class Means {
  readonly #sums = new Map<string, readonly [sum: number, count: number]>();

  add(name: string, sample: number | boolean): void {
    const [sum, count] = this.#sums.get(name) ?? [0, 0];
    this.#sums.set(name, [sum + Number(sample), count + 1]);
  }

  get all(): Record<string, number> {
    return Object.fromEntries([...this.#sums].map(([name, [sum, count]]) => [name, Number((sum / count).toFixed(2))]));
  }
}

/** Says yes to everything, and encloses no report. */
function carelessly({ pages }: MarchView, move: MarchMove): MarchMove {
  function granted<Answer extends PageAnswer>(answer: Answer): Answer {
    const letter = atFort(pages, answer.fort).view.received.get(answer.re)?.letter;
    if (letter === undefined || !isRequest(letter)) return answer;
    const { n } = letter;
    return letter.kind === 'prepare'
      ? { ...answer, entry: { promised: n }, reply: { kind: 'promise', accepted: null } }
      : { ...answer, entry: { promised: n, accepted: { n, value: letter.value } }, reply: { kind: 'accepted' } };
  }
  if (move.type === 'long-answer') return { ...move, answers: move.answers.map(granted) };
  return move.type === 'answer' ? granted(move) : move;
}

/** Attacks the first fort where it should propose. */
function hastily(view: MarchView, now: number, way: Strategy): MarchMove | null {
  const first = atFort(view.pages, 1);
  const [claim] = first.view.claims;
  if (claim)
    return nextMarchMove(
      { ...view, pages: view.pages.with(0, { ...first, order: { ...claim, by: view.seat, at: 0 } }) },
      now,
      way,
    );
  const move = nextMarchMove(view, now, way);
  if (move?.type !== 'accept' || move.fort > 1 || view.header.level === 'guided') return move;
  return { type: 'attack', fort: 1, n: move.n, value: move.value, evidence: [] };
}

/** Everyone votes once, without talking it over, for the officer whose fort is holding the army up. */
function voteOf(view: MarchView, now: number): MarchMove | null {
  const seat = fortOwner(view.header, firstOpenFort(view)?.fort ?? 1);
  return mayAccuse(view, now) && !view.votes.has(view.seat) && seat !== null && seat !== view.seat
    ? { type: 'accuse', seat }
    : null;
}

type Note = (view: MarchView, name: string, sample: boolean) => void;

function noteMove(note: Note, view: MarchView, move: MarchMove): void {
  if ('to' in move) {
    const { ballot } = atFort(view.pages, fortStepsOf(move)[0]?.fort ?? 0);
    note(view, 'resends', ballot?.n === move.n && (move.type !== 'accept' || ballot.value !== null));
  } else if (move.type === 'attack') note(view, 'resends', false);
  for (const { fort, command } of fortStepsOf(move)) {
    const page = atFort(view.pages, fort);
    if (command.type === 'answer') {
      const mustRefuse = advisedAnswer(page.view, command.re).reply?.kind === 'reject';
      note(view, 'refusals', mustRefuse);
      if (!isVanguards(command.re)) note(view, 'refusalsToFriends', mustRefuse);
    } else if (command.type === 'accept' && page.ballot?.value === null) {
      const wished = hintsOn(page.view, { ...command, value: atFort(view.header.wishes, fort) });
      note(
        view,
        'adopted',
        wished.some(({ severity }) => severity === 'unsafe'),
      );
    }
  }
}

function habitsOf({ pace = [3000, 7000], careless, hasty, ...changes }: Style, note: Note): Habits {
  const way = { ...DEFAULT_STRATEGY, ...changes };
  return {
    pace,
    think(view, now) {
      const move = voteOf(view, now) ?? (hasty && view.seat === 'P1' ? hastily : nextMarchMove)(view, now, way);
      if (view.councilAt !== null) return move;
      // Clearing away the vanguard's stale letters counts as waiting.
      if (isAcceptor(view.seat))
        note(view, 'generalsWait', move === null || view.pending.every((letter) => isPointlessToAnswer(view, letter)));
      else note(view, view.isTurncoat ? 'turncoatWaits' : 'officersWait', move === null);
      return move;
    },
    make(view, move) {
      noteMove(note, view, move);
      return careless && view.seat === 'A1' && view.header.level !== 'guided' ? carelessly(view, move) : move;
    },
  };
}

function writeForts(prefix: string, night: string): void {
  const read = readRecord([protocol], night);
  if (!read.ok) throw new Error(`${prefix}: ${JSON.stringify(read.flaw)}`);
  protocol
    .instances(read.record)
    .forEach((fort, i) => writeFileSync(`${prefix}-fort-${i + 1}.jsonl`, writeRecord(fort)));
}

/** Every way of playing meets the same roads, in the same order. Returns the mean number of forts taken on each night. */
async function play(style: Style, count: number, note: Note, folder?: string): Promise<Record<string, number>> {
  const forts = new Means();
  for (let number = 1; number <= count; number += 1) {
    const world = new SimulatedHost(`march ${number}`);
    const room = await world.host.rooms.open(campaignSettings(outline));
    const players = await muster(world, room, 6, habitsOf(style, note));
    for (const night of outline.nights) {
      players[0]?.arrange({ type: 'start' });
      await march(world, room, players);
      const { session = '', score } = room.state.nights.at(-1) ?? {};
      if (!score?.progress || world.errors.length > 0)
        throw new Error(`march ${number}, ${night}: ${JSON.stringify(world.errors)}`);
      forts.add(night, score.progress.taken);
      const turncoat = players.find(({ seen }) => seen.some(({ type }) => type === 'turned'))?.play;
      if (turncoat) {
        note(turncoat, 'turncoatWins', turncoat.isTurncoat && !score.stars.together);
        note(turncoat, 'turncoatFound', !turncoat.isTurncoat);
      }
      if (folder === undefined || number > MARCHES_RECORDED) continue;
      writeForts(path.join(folder, `march-${number}-${night}`), await world.host.verdicts.record(session));
    }
    await world.host.stop();
  }
  return forts.all;
}

const overall = new Means();
const nightly = new Map(outline.nights.map((night) => [night, new Means()]));
const noteUsual: Note = (
  {
    header: {
      march: { night },
    },
  },
  name,
  sample,
) => {
  nightly.get(night)?.add(name, sample);
  if (night !== 'first') overall.add(name, sample);
};

const forts: Record<string, Record<string, number>> = {};
for (const [name, style] of Object.entries(STYLES)) {
  forts[name] =
    name === 'usual'
      ? await play(style, marches, noteUsual, records)
      : await play(style, Math.ceil(marches / 2), () => undefined);
}
console.table(Object.fromEntries([...nightly].map(([night, means]) => [night, means.all])));
console.table(forts);
report({ marches, ...overall.all, forts }, TARGETS);
