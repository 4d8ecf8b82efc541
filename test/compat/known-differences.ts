/** Where today's code is meant to differ from a release. Any other difference fails the tests. */
import type { Difference } from './replay.ts';
import { isWithdrawnField } from './withdrawn.ts';

/** `wire` is the first visit, and `stored` the return visit. */
type Check = 'wire' | 'stored' | 'exports' | 'progress';

interface KnownDifference {
  readonly checks: readonly Check[];
  /** Matches `Difference.at`. */
  readonly at: RegExp;
  readonly reason: string;
}

const NOT_YET_DUE: KnownDifference = {
  checks: ['exports'],
  at: /^exports\.(assignmentGrades\.1|worksheetGrades\.1)\.grade$/,
  reason: 'Homework that was never begun is blank until it is due, in every file.',
};

const CANVAS_NAMESAKES: KnownDifference = {
  checks: ['exports'],
  at: /^exports\.termCanvas\.[12]\.Student$/,
  reason: 'Canvas could give both rows to one of two namesakes, so their names get a question mark.',
};

const LADDER_ROOM: KnownDifference = {
  checks: ['stored'],
  at: /^tao enter: (answer\.room|views\.tao\.\w+)\.(mission|nextGame)$/,
  reason: 'A room that was between two missions of the ladder offers another single game.',
};

/** By the release's number. */
const KNOWN: Readonly<Record<string, readonly KnownDifference[]>> = {
  '0.9.0': [LADDER_ROOM],
  '0.8.0': [LADDER_ROOM],
  '0.7.0': [LADDER_ROOM],
  '0.6.0': [LADDER_ROOM],
  '0.5.0': [
    LADDER_ROOM,
    {
      checks: ['stored'],
      at: /^head enterClass: views\.head\.\w+\.(sittings\.3\.held|marking\.changes)$/,
      reason: "A running night of the march's first edition ends when its room loads, and is marked at once.",
    },
  ],
  '0.4.0': [LADDER_ROOM, CANVAS_NAMESAKES],
  '0.3.0': [
    LADDER_ROOM,
    CANVAS_NAMESAKES,
    NOT_YET_DUE,
    {
      checks: ['exports'],
      at: /^exports\.assignmentGrades\.[02]\.(participation|understanding|promising|knowing)$/,
      reason: "The recorder left the marks out of this file. The release's dashboard included them.",
    },
  ],
  '0.2.0': [NOT_YET_DUE],
};

/** Lists the differences that are not known, and the known ones that no longer occur. */
export function unexplained(release: string, check: Check, found: readonly Difference[]): readonly string[] {
  const known = (KNOWN[release] ?? []).filter(({ checks }) => checks.includes(check));
  const stale = known.filter((entry) => !found.some((one) => entry.at.test(one.at)));
  return [
    ...found.filter((one) => !isWithdrawnField(one) && !known.some((entry) => entry.at.test(one.at))).map(describe),
    ...stale.map(({ reason }) => `No longer true, so remove it from known-differences.ts: ${reason}`),
  ];
}

function describe({ at, expected, actual, line }: Difference): string {
  const where = line === undefined ? at : `line ${line}, ${at}`;
  return `${where} was ${JSON.stringify(expected)}, is now ${JSON.stringify(actual)}`;
}
