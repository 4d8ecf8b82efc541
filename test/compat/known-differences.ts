/** Where today's code is meant to differ from a release. Any other difference fails the tests. */
import type { Difference } from './replay.ts';
import { isWithdrawnField } from './withdrawn.ts';

type Check = 'wire' | 'stored' | 'exports' | 'progress';

interface KnownDifference {
  readonly checks: readonly Check[];
  /** Matches `Difference.at`. */
  readonly at: RegExp;
  readonly reason: string;
}

const LONGER_CLASSES: KnownDifference = {
  checks: ['wire', 'stored'],
  at: /\.keeping\.whole$/,
  reason: 'A class is kept for 180 days after its last use, so that it lasts a term.',
};

const RANDOM_SHEET_KEY: KnownDifference = {
  checks: ['wire'],
  at: /^teacher sheets: answer\.sheets\.0\.key$/,
  reason: "A sheet's key is derived from the class code, which is random. Stored sheets keep their keys.",
};

/** These concern only meetings and homework that begin today. Stored ones must not differ at all. */
const GRADED_BY_QUESTIONS: readonly KnownDifference[] = [
  {
    checks: ['wire'],
    at: /(views\.\w+\.\w+\.marks|class\.marks|answer\.marks(\.s\d)?|rows\.\d\.marks\.[01])\.understanding$/,
    reason: "A meeting's understanding mark comes from its exit ticket alone.",
  },
  {
    checks: ['wire'],
    at: /^professor \w+: answer\.(worksheets\.0\.grade|(marks\.p1|gradebook\.rows\.0\.marks\.2)\.understanding)$/,
    reason: 'A question of the homework that has no answer counts as wrong.',
  },
  {
    checks: ['wire'],
    at: /^(uma|vic|professor) .*\.(quiz\.(right$|current\.(question\.|answer$))|ticket\.revisit\.|evidence\.[23]\.)/,
    reason: "Everybody's ticket asks about the same concepts, so its second and third questions are others.",
  },
  {
    checks: ['wire'],
    at: /^(uma|vic|professor) .*\.marks\.([sp]\d\.)?(weakest\.|byConcept\.(accepting|reporting|choosing))/,
    reason: 'The diagnosis follows from the answers to those other questions.',
  },
  {
    checks: ['wire'],
    at: /^professor teach step: views\.(uma|vic)\.\w+\.quiz$/,
    reason: 'An unfinished ticket can be finished during the wrap-up.',
  },
];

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

const KNOWN: Readonly<Record<string, readonly KnownDifference[]>> = {
  '86fd6c2f': [RANDOM_SHEET_KEY],
  '866c6201': [RANDOM_SHEET_KEY],
  '060c0840': [RANDOM_SHEET_KEY],
  d7f3a428: [RANDOM_SHEET_KEY],
  '02af0b03': [RANDOM_SHEET_KEY],
  '721e2055': [RANDOM_SHEET_KEY, CANVAS_NAMESAKES],
  '6bffcfcf': [
    RANDOM_SHEET_KEY,
    CANVAS_NAMESAKES,
    ...GRADED_BY_QUESTIONS,
    NOT_YET_DUE,
    {
      checks: ['exports'],
      at: /^exports\.assignmentGrades\.[02]\.(participation|understanding|promising|knowing)$/,
      reason: "The recorder left the marks out of this file. The release's dashboard included them.",
    },
  ],
  '50e81d61': [LONGER_CLASSES, NOT_YET_DUE],
  'effects-50e81d61': [
    LONGER_CLASSES,
    {
      checks: ['wire'],
      at: /^teacher10 nameStudent: .*\.students\.[01]\.listed$/,
      reason: 'A student who is renamed keeps their roster entry, as in every later release.',
    },
  ],
  'shared-identifiers': [LONGER_CLASSES],
  'rounds-50e81d61': [LONGER_CLASSES],
  'rounds-6bffcfcf': [
    {
      checks: ['wire'],
      at: /\.(marking\.changes|ben\.\w+\.marks\.activities\.offered)$/,
      reason: "A game that ends before an officer's turn to begin doesn't count against their participation.",
    },
  ],
  namesakes: [
    LONGER_CLASSES,
    {
      checks: ['wire'],
      at: /\.students\.0\.listed$/,
      reason: "A namesake's marks went to the last entry of that name. Now the instructor says whose they are.",
    },
  ],
  '56be35dc': [
    LONGER_CLASSES,
    {
      checks: ['wire'],
      at: /^ada debrief: answer\.asks\.0\.right\.\w+$/,
      reason: 'New answers are marked by what the student could know. Stored answers keep their marks.',
    },
    {
      checks: ['wire', 'stored'],
      at: /\.roster\.\d$/,
      reason: "The dashboard's roster holds objects with a name, an id and an email address instead of names.",
    },
    RANDOM_SHEET_KEY,
    { checks: ['wire'], at: /^jo act prepare: answer\./, reason: 'Very high proposal numbers are refused.' },
    { checks: ['wire'], at: /^late join:/, reason: "Joining a running game needs the host's approval." },
    {
      checks: ['wire'],
      at: /^teacher results: answer\.attempts\.1\.result\.goals\.\d$/,
      reason: 'An attempt without any move no longer reaches goals.',
    },
    {
      checks: ['wire'],
      at: /^tutor (teach next-round|enterClass): .*\.place\.seat$/,
      reason: "In a room with bots, rotating the seats gives people the officers' seats first.",
    },
    {
      checks: ['wire'],
      at: /^lecturer teach show: views\./,
      reason: 'Showing the answers during a game calls dawn, and the class sees them only once the game is over.',
    },
  ],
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
