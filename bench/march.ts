/**
 * npm run --silent bench -- march [MARCHES] [--records DIR]
 *
 * Six players march on the real host in simulated time, in each way of playing. Prints tables, then one line of JSON.
 * docs/benchmarks.md explains the figures.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { writeRecord } from '../shared/game/record.ts';
import { isAcceptor } from '../shared/game/seats.ts';
import { readRecord } from '../shared/judge/judge.ts';
import { isRequest } from '../shared/paxos/letters.ts';
import { isMoot, nextMove, USUAL, type Way } from '../shared/paxos/march/bots.ts';
import { isVanguards, type MarchMove } from '../shared/paxos/march/events.ts';
import { atFort } from '../shared/paxos/march/header.ts';
import { outline } from '../shared/paxos/march/outline.ts';
import { protocol } from '../shared/paxos/march/protocol.ts';
import type { MarchView } from '../shared/paxos/march/view.ts';
import { adviceOn, hintsOn } from '../shared/paxos/play/help.ts';
import { campaignSettings } from '../shared/room/campaign.ts';
import { march, muster, type Habits } from './support/marcher.ts';
import { SimulatedHost } from './support/simulated-host.ts';

interface Style extends Partial<Way> {
  readonly pace?: Habits['pace'];
  /** General 1 says yes to everything, once mistakes play out. */
  readonly careless?: true;
}

const STYLES: Readonly<Record<string, Style>> = {
  usual: {},
  neverResend: { patience: Infinity },
  resendAtOnce: { patience: 5000 },
  allThree: { writesToAll: true },
  neverTakeOver: { takeOver: Infinity },
  oldestFirst: { triage: false },
  noHorse: { horse: false },
  slowPlayers: { pace: [5000, 11_000] },
  carelessGeneral: { careless: true },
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
  const letter = move.type === 'answer' ? atFort(pages, move.fort).view.received.get(move.re)?.letter : undefined;
  if (move.type !== 'answer' || letter === undefined || !isRequest(letter)) return move;
  const { n } = letter;
  return letter.kind === 'prepare'
    ? { ...move, entry: { promised: n }, reply: { kind: 'promise', accepted: null } }
    : { ...move, entry: { promised: n, accepted: { n, value: letter.value } }, reply: { kind: 'accepted' } };
}

type Note = (view: MarchView, name: string, sample: boolean) => void;

function noteMove(note: Note, view: MarchView, move: MarchMove): void {
  if (move.type !== 'answer' && move.type !== 'accept') return;
  const page = atFort(view.pages, move.fort);
  if (move.type === 'answer') {
    const mustRefuse = adviceOn(page.view, move.re).reply?.kind === 'reject';
    note(view, 'refusals', mustRefuse);
    if (!isVanguards(move.re)) note(view, 'refusalsToFriends', mustRefuse);
  } else if (page.ballot?.value === null) {
    const wished = hintsOn(page.view, { ...move, value: atFort(view.header.wishes, move.fort) });
    note(
      view,
      'adopted',
      wished.some(({ severity }) => severity === 'unsafe'),
    );
  }
}

function habitsOf({ pace = [3000, 7000], careless, ...changes }: Style, note: Note): Habits {
  const way = { ...USUAL, ...changes };
  return {
    pace,
    think(view, now) {
      const move = nextMove(view, now, way);
      // Clearing away the vanguard's stale letters counts as waiting.
      if (isAcceptor(view.seat))
        note(
          view,
          'generalsWait',
          view.pending.every((letter) => isMoot(view, letter)),
        );
      else note(view, view.treason === null ? 'officersWait' : 'turncoatWaits', move === null);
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
console.log(JSON.stringify({ marches, ...overall.all, forts }));
