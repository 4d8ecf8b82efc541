export const CONCEPTS = ['voting', 'terms', 'matching', 'leading', 'committing'] as const;
export type Concept = (typeof CONCEPTS)[number];

/** Every wrong option stands for one of these. */
export const MISCONCEPTIONS = {
  'votes-twice': 'voting',
  'vote-outlasts-term': 'voting',
  'old-term-counts': 'terms',
  'current-term-refused': 'terms',
  'term-goes-back': 'terms',
  'term-is-private': 'terms',
  'role-outlasts-term': 'terms',
  'append-anywhere': 'matching',
  'length-is-enough': 'matching',
  'entries-are-final': 'matching',
  'refusal-truncates': 'matching',
  'tail-survives': 'matching',
  'always-truncate': 'matching',
  'copies-whole-log': 'matching',
  'written-once-committed': 'matching',
  'anyone-leads': 'leading',
  'longest-leads': 'leading',
  'last-term-is-enough': 'leading',
  'needs-better-log': 'leading',
  'latest-term-leads': 'leading',
  'needs-best-log': 'leading',
  'written-is-committed': 'committing',
  'old-entries-count': 'committing',
  'commit-needs-all': 'committing',
  'old-entries-never-commit': 'committing',
} as const satisfies Record<string, Concept>;
export type Misconception = keyof typeof MISCONCEPTIONS;
