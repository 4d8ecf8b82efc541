export const CONCEPTS = ['unanimity', 'doubt', 'asking', 'recovery', 'blocking'] as const;
export type Concept = (typeof CONCEPTS)[number];

/** Every wrong option stands for one of these. */
export const MISCONCEPTIONS = {
  'majority-commits': 'unanimity',
  'copies-are-votes': 'unanimity',
  'silence-is-yes': 'unanimity',
  'silence-is-no': 'unanimity',
  'officer-must-wait': 'unanimity',
  'votes-force-commit': 'unanimity',
  'votes-never-suffice': 'unanimity',
  'time-out-frees': 'doubt',
  'yes-means-commit': 'doubt',
  'unvoted-must-wait': 'doubt',
  'general-chooses': 'doubt',
  'only-officer-tells': 'asking',
  'unsure-is-always-safe': 'asking',
  'no-news-means-abort': 'asking',
  'letters-prove-nothing': 'asking',
  'decided-is-known': 'asking',
  'decision-can-change': 'recovery',
  'sending-is-enough': 'recovery',
  'burnt-letters-count': 'recovery',
  'raid-resets': 'recovery',
  'survivors-decide': 'blocking',
  'always-blocks': 'blocking',
  'paxos-blocks-too': 'blocking',
  'paxos-never-blocks': 'blocking',
} as const satisfies Record<string, Concept>;
export type Misconception = keyof typeof MISCONCEPTIONS;

/** Blocking is no rule's concept, because it happens when everybody keeps the rules. */
export const RULE_CONCEPTS = {
  T1: 'unanimity',
  T2: 'doubt',
  T3: 'doubt',
  T4: 'recovery',
  T5: 'doubt',
  T6: 'recovery',
  T7: 'recovery',
  T8: 'recovery',
  T9: 'recovery',
  T10: 'asking',
  T11: 'asking',
} as const satisfies Record<string, Concept>;
