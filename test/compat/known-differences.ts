/** Where today's code is meant to differ from a release. Any other difference fails the tests. */
import type { Difference } from './replay.ts';
import { isWithdrawnField } from './withdrawn.ts';
import { CONCEPTS } from '#shared/protocols/paxos/questions/concepts.ts';

/** `wire` is the first visit, and `stored` the return visit. */
type Check = 'wire' | 'stored' | 'exports' | 'progress';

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

const TYPED_NAMES_MARKS: KnownDifference = {
  checks: ['stored'],
  at: /^Lea ownTerm: answer\.gradebook\.(columns\.(6|length)|rows\.0\.(record|marks\.(6|length)))$/,
  reason: "A device that has only typed a name is shown neither an uploaded mark nor its record's id.",
};

const TRUE_BREAKDOWN: KnownDifference = {
  checks: ['exports'],
  at: new RegExp(String.raw`^exports\.(set|setHomework|skipped|mastery)Grades\.\d+\.(${BREAKDOWN})$`),
  reason:
    "The breakdown of work under today's marking scheme is true of its marks, and counts concepts as the grid does.",
};

const KEPT_FOR_GOOD: KnownDifference = {
  checks: ['stored', 'wire'],
  at: /\.keeping\.(over|byItself|most|unfinished|whole|scheduled)$/,
  reason: 'A class and its games are kept until somebody deletes them.',
};

const ONE_RULE: KnownDifference = {
  checks: ['stored', 'wire', 'exports'],
  at: /\.(weakest|diagnosis|revisit(?<!ticket\.revisit)|battles\.missed|struggle\.(concept|rule|misconception))(\.|$)/,
  reason: 'These follow the rule for where a student stands, instead of rankings of their own.',
};

const ACCEPT_UNDER_ACCEPTING: KnownDifference = {
  checks: ['wire'],
  at: /(views\.Ilya\.\w+|^Ilya \w+: answer\.class|^\w+ (marks|evidence): answer)\.marks\.(s2\.)?byConcept\.promising\.(asked|right)$|^(mentor|Ilya) evidence: answer\.evidence\./,
  reason: "Ilya's acceptance of another time is no longer also evidence on promising.",
};

const ONLY_PLAYED: KnownDifference = {
  checks: ['stored'],
  at: /^captain teach go: views\.captain\.\w+\.battles$/,
  reason: 'A class that only plays keeps the result of its battles in the wrap-up.',
};

const DELAY_OUTLASTS_TAKEOVER: KnownDifference = {
  checks: ['stored'],
  at: /^Anke wait: views\.\w+\.\w+\.versus\.match\.(ladder\.0\.seconds|last\.(seconds|wasted))$/,
  reason: "This turn ends after the restart, so today's rule times it: a bot's takeover doesn't end a person's delay.",
};

/** A class's view, in an answer or in a frame of one of these clients. */
const viewOf = (who: string, fields: string): RegExp =>
  new RegExp(String.raw`^((${who}) [^:]+: answer\.class|[^:]+: views\.(${who})\.\w+)\.(${fields})$`);

const SAFE_DEFAULTS: readonly Omit<KnownDifference, 'checks'>[] = [
  {
    at: viewOf('Mae|zoe|abe|stray', String.raw`quiz\.right`),
    reason: "A ticket's score waits while it has sealed questions.",
  },
  {
    at: viewOf(
      'zoe',
      String.raw`quiz\.current\.question\.(key|explanation)|marks\.(understanding|graded\.right|byConcept\.majorities\.\w+)`,
    ),
    reason: "The key to an instructor's own question waits, and so do the marks that would give it away.",
  },
  { at: /^half attempt: answer\.name$/, reason: 'It is sent with a token instead of a name, so no name comes back.' },
  { at: /^(borrowed|phone) claim: answer\.in$/, reason: 'In a class, a second device gets in at once.' },
  {
    at: viewOf('mentor|tutor', String.raw`claims\.0\.(claim|since)|(students|absent)\.length|ticket\.students`),
    reason: 'A second device is a student of its own until its claim is settled, and the claim has another number.',
  },
  {
    at: viewOf('mentor', String.raw`students\.5\.(student|place|struggle\.weakness)|absent\.\d\.(student|name|record)`),
    reason: "Mona's second device, which was admitted with a whole list, has its own pseudonym and no seat yet.",
  },
  {
    at: viewOf('Hana|Ilya', String.raw`waiting|seats\.\d\.(member|name)`),
    reason: "Mona's first device has lost its seat.",
  },
  {
    at: /^mentor gradebook: answer\.gradebook\.rows\.\d\.(aliases|merged)\.length$/,
    reason: "Mona's second device is merged into her record.",
  },
  {
    at: /^tutor answerClaim: (frames\.gus|views\.tutor\.\w+\.students\.0\.is)$/,
    reason: 'Approving a second device no longer signs out the first.',
  },
  {
    at: viewOf('left', String.raw`homework\.(length|\d\.(assignment|title|leftOut))`),
    reason:
      "A name that is typed after homework was assigned to chosen students gets it too, so it can't learn who they are.",
  },
];

/** By the release's number. */
const KNOWN: Readonly<Record<string, readonly KnownDifference[]>> = {
  '0.10.0': [
    DELAY_OUTLASTS_TAKEOVER,
    ONE_RULE,
    ONLY_PLAYED,
    ACCEPT_UNDER_ACCEPTING,
    TRUE_BREAKDOWN,
    TYPED_NAMES_MARKS,
    ...SAFE_DEFAULTS.map((one) => ({ ...one, checks: ['wire'] as const })),
  ],
  '0.9.0': [ONE_RULE, ONLY_PLAYED, TRUE_BREAKDOWN, LADDER_ROOM, TYPED_NAMES_MARKS],
  '0.8.0': [ONE_RULE, ONLY_PLAYED, TRUE_BREAKDOWN, LADDER_ROOM, TYPED_NAMES_MARKS],
  '0.7.0': [ONE_RULE, ONLY_PLAYED, LADDER_ROOM, TYPED_NAMES_MARKS],
  '0.6.0': [ONE_RULE, LADDER_ROOM, TYPED_NAMES_MARKS],
  '0.5.0': [
    ONE_RULE,
    LADDER_ROOM,
    TYPED_NAMES_MARKS,
    {
      checks: ['stored'],
      at: /^head enterClass: views\.head\.\w+\.(sittings\.3\.held|marking\.changes)$/,
      reason: "A running night of the march's first edition ends when its room loads, and is marked at once.",
    },
  ],
  '0.4.0': [ONE_RULE, LADDER_ROOM, CANVAS_NAMESAKES],
  '0.3.0': [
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
  '0.2.0': [NOT_YET_DUE],
};

/** Lists the differences that are not known, and the known ones that no longer occur. */
export function unexplained(release: string, check: Check, found: readonly Difference[]): readonly string[] {
  const known = [KEPT_FOR_GOOD, ...(KNOWN[release] ?? [])].filter(({ checks }) => checks.includes(check));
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
