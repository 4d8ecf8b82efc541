/** Where today's code is meant to differ from a release. Any other difference fails the tests. */
import type { Difference } from './replay.ts';
import { isWithdrawnField } from './withdrawn.ts';
import { CONCEPTS } from '#shared/protocols/paxos/questions/concepts.ts';

/** `wire` is the first visit, and `stored` the return visit. `backup` is the same visit to a restored backup. */
type Check = 'wire' | 'stored' | 'backup' | 'exports' | 'progress';

interface KnownDifference {
  readonly checks: readonly Check[];
  /** Matches `Difference.at`. */
  readonly at: RegExp;
  readonly reason: string;
}

/** The columns of a spreadsheet's breakdown that changed for work under today's marking scheme. */
export const BREAKDOWN = [
  '(part|rules|answers|goals)_points|rounds(_acted)?|rules_broken|answers(_right)?',
  ...CONCEPTS,
].join('|');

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

const BACKUP_STANDS_STILL: KnownDifference = {
  checks: ['backup'],
  at: /: views\.marshal\.\w+\.(counting|countables|marking\.changes)|^marshal (gradebook|marks): /,
  reason: "The day since the backup isn't spent on its meeting's only step, which is then too short to count.",
};

const TYPED_NAMES_MARKS: KnownDifference = {
  checks: ['stored'],
  at: /^Lea ownTerm: answer\.gradebook\.(columns|rows\.0\.marks)\.(6|length)$/,
  reason: "A student who isn't verified isn't shown an uploaded mark.",
};

const TRUE_BREAKDOWN: KnownDifference = {
  checks: ['exports'],
  at: new RegExp(String.raw`^exports\.(set|setHomework|skipped|mastery)Grades\.\d+\.(${BREAKDOWN})$`),
  reason:
    "The breakdown of work under today's marking scheme is true of its marks, and counts concepts as the grid does.",
};

const KEPT_FOR_GOOD: KnownDifference = {
  checks: ['stored'],
  at: /\.keeping\.(over|byItself|most|unfinished|whole|scheduled)$/,
  reason: 'A class and its games are kept until somebody deletes them.',
};

const ONE_RULE: KnownDifference = {
  checks: ['stored', 'exports'],
  at: /\.(weakest|diagnosis|revisit(?<!ticket\.revisit)|battles\.missed|struggle\.(concept|rule|misconception))(\.|$)/,
  reason: 'These follow the rule for where a student stands, instead of rankings of their own.',
};

const ONLY_PLAYED: KnownDifference = {
  checks: ['stored'],
  at: /^captain teach go: views\.captain\.\w+\.battles$/,
  reason: 'A class that only plays keeps the result of its battles in the wrap-up.',
};

const PAUSED_TURN: KnownDifference = {
  checks: ['stored'],
  at: /^Anke (wait: (frames\.|views\.\w+\.\w+\.(seats\.\d\.bot|game\.running|nextGame|phase|record|sinceDawn|versus\.))|record: answer\.text)/,
  reason:
    "This turn goes on after the restart, so bots take over after today's shorter wait, and today's rule times it.",
};

const OTHERS_EXTENSION: KnownDifference = {
  checks: ['stored'],
  at: /^zoe ownTerm: answer\.gradebook\.staleIn$/,
  reason: "A student isn't told when somebody else's extension ends.",
};

const CUMULATIVE_STANDINGS: KnownDifference = {
  checks: ['stored'],
  at: /^(mentor|reader|professor|captain|marshal) \w+: answer\.(standings|diagnosis)\.|^(.*views\.(Oto|uma)\.\w+|reader evidence: answer|Oto enterClass: answer\.class)\.marks\.weakest\.length$/,
  reason: "A standing rests on all of a student's work up to the end of a week, which includes its homework.",
};

const POOLED_DEVICES: KnownDifference = {
  checks: ['stored'],
  at: /^mentor (marks: answer\.marks\.s7\.activities\.offered|gradebook: answer\.gradebook\.rows\.5\.merged\.(0|length))$/,
  reason: "Mona's devices pool their activities, and the second is no merged record.",
};

const anyOf = (...patterns: RegExp[]): RegExp => new RegExp(patterns.map(({ source }) => source).join('|'));

const OWN_RECORD_ID: KnownDifference = {
  checks: ['stored'],
  at: /^\w+ ownTerm: answer\.gradebook\.rows\.0\.record$/,
  reason: "A student is told her record's real id, because who is on the roster is no secret.",
};

const DEVICES_OF_0_12_0: readonly KnownDifference[] = [
  {
    checks: ['stored'],
    at: anyOf(
      /^(Rhea|laptop) ownTerm: answer\.gradebook\.(partial|rows\.0\.(withheld|marks\.1))$/,
      /^(Rhea|laptop) ownTerm: answer\.(standings|mistakes)\.choosing/,
      /^(Rhea|laptop) enterClass: .*\.marks\.weakest\./,
    ),
    reason:
      "Rhea's browsers show the try that the instructor chose, as the gradebook does, though it was another device's.",
  },
  {
    checks: ['stored'],
    at: /^warden gradebook: .*\.conflicts\.homework_1\.entries\.\d\.trust$/,
    reason: "A try doesn't say how well its device was known.",
  },
  {
    checks: ['wire'],
    at: /^\w+ attempt: answer\.token$/,
    reason: "The browser's token enters the attempt's room.",
  },
  {
    checks: ['wire'],
    at: anyOf(
      /(: views\.mentor\.\w+|^mentor enterClass: answer\.class)\.students\.(6|length)$/,
      /^borrowed attend: answer\.provisional$/,
      /^(Hana|Ilya) enterClass: answer\.class\.waiting$/,
      /^mentor \w+: answer\.(marks\.s7|gradebook\.rows\.5\.aliases\.(1|length))$/,
    ),
    reason: "Mona's borrowed phone signs in with her PIN, and needs no pseudonym or seat of its own.",
  },
  {
    checks: ['wire'],
    at: /^portal enterCourse: views\.convenor\.\w+\.absent\.length$/,
    reason: 'A launch signs its student in with one request, where it took two.',
  },
  {
    checks: ['wire'],
    at: /: views\.(vic|stray|Cat)\.\w+\.name$|^vic enterClass: answer\.class\.name$/,
    reason:
      "A student's own page has the name in the gradebook once her work has been merged, or her name in meetings deleted.",
  },
  {
    checks: ['wire'],
    at: /(: views\.left\.\w+|^left enterClass: answer\.class)\.homework\.(1\.(assignment|title)|2|length)$/,
    reason: "A latecomer isn't shown homework that is only for others.",
  },
  {
    checks: ['wire'],
    at: /: views\.(teacher|dean)\.\w+\.marking\.changes$/,
    reason: "Eve's attempt and Mia's worksheet are withdrawn, so fewer marks have changed.",
  },
  {
    checks: ['wire'],
    at: anyOf(
      /: views\.dean\.\w+\.assignments\.2\.(attempts|done)$/,
      /^dean .*: answer\.(records|gradebook\.rows)\.2\.(aliases\.(0|length)|marks\.3)$/,
      /^dean records keep: answer\.records\.4\.aliases\.1\.who$/,
    ),
    reason: "Mia's worksheet is withdrawn, and Lev gets its pseudonym.",
  },
  {
    checks: ['wire'],
    at: /^dean (records( delete)?: answer\.records|gradebook: answer\.gradebook\.rows)\.(4|length)$/,
    reason: "The split of Lev's pseudonyms is withdrawn, so deleting him leaves no row behind.",
  },
];

/** By the release's number. */
const KNOWN: Readonly<Record<string, readonly KnownDifference[]>> = {
  '0.12.0': [OWN_RECORD_ID, ...DEVICES_OF_0_12_0],
  '0.11.0': [OWN_RECORD_ID, OTHERS_EXTENSION, CUMULATIVE_STANDINGS, PAUSED_TURN, POOLED_DEVICES],
  '0.10.0': [
    CUMULATIVE_STANDINGS,
    OTHERS_EXTENSION,
    KEPT_FOR_GOOD,
    PAUSED_TURN,
    ONE_RULE,
    ONLY_PLAYED,
    TRUE_BREAKDOWN,
    TYPED_NAMES_MARKS,
  ],
  '0.9.0': [OTHERS_EXTENSION, KEPT_FOR_GOOD, ONE_RULE, ONLY_PLAYED, TRUE_BREAKDOWN, LADDER_ROOM, TYPED_NAMES_MARKS],
  '0.8.0': [
    BACKUP_STANDS_STILL,
    OTHERS_EXTENSION,
    KEPT_FOR_GOOD,
    ONE_RULE,
    ONLY_PLAYED,
    TRUE_BREAKDOWN,
    LADDER_ROOM,
    TYPED_NAMES_MARKS,
  ],
  '0.7.0': [OTHERS_EXTENSION, KEPT_FOR_GOOD, ONE_RULE, ONLY_PLAYED, LADDER_ROOM, TYPED_NAMES_MARKS],
  '0.6.0': [OTHERS_EXTENSION, KEPT_FOR_GOOD, ONE_RULE, LADDER_ROOM, TYPED_NAMES_MARKS],
  '0.5.0': [
    OTHERS_EXTENSION,
    KEPT_FOR_GOOD,
    ONE_RULE,
    LADDER_ROOM,
    TYPED_NAMES_MARKS,
    {
      checks: ['stored'],
      at: /^head enterClass: views\.head\.\w+\.(sittings\.3\.held|marking\.changes)$/,
      reason: "A running night of the march's first edition ends when its room loads, and is marked at once.",
    },
  ],
  '0.4.0': [OTHERS_EXTENSION, KEPT_FOR_GOOD, ONE_RULE, LADDER_ROOM, CANVAS_NAMESAKES],
  '0.3.0': [
    KEPT_FOR_GOOD,
    ONE_RULE,
    LADDER_ROOM,
    CANVAS_NAMESAKES,
    NOT_YET_DUE,
    {
      checks: ['exports'],
      at: /^exports\.assignmentGrades\.[02]\.(participation|understanding|promising|knowing)$/,
      reason: "The recorder left the marks out of this file. The release's dashboard included them.",
    },
  ],
  '0.2.0': [KEPT_FOR_GOOD, NOT_YET_DUE],
  '0.1.0': [KEPT_FOR_GOOD],
};

/** Lists the differences that are not known, and the known ones that no longer occur. */
export function unexplained(release: string, check: Check, found: readonly Difference[]): readonly string[] {
  const applies = (one: Check): boolean => one === check || (one === 'stored' && check === 'backup');
  const known = (KNOWN[release] ?? []).filter(({ checks }) => checks.some(applies));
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
