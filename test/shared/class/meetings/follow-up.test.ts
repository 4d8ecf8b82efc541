import { expect, test } from 'vitest';
import { questionAgainst, refutedBefore } from '#shared/class/meetings/discussion/follow-up.ts';
import { NO_CLASS } from '#shared/class/whole/class.ts';
import { outline } from '#shared/protocols/raft/outline.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';

const PUZZLES = ALL_PROTOCOLS.flatMap((one) => (one.outline.classPuzzles ?? []).map((id) => [id, one] as const));

test.each(PUZZLES)(
  'the vote after the puzzle %s has a wrong option for the misconception that the puzzle refutes',
  (id, protocol) => {
    const belief = protocol.outline.refutes[id];
    for (let seed = 0; seed < 5; seed += 1) {
      const { options, key, explanation } = questionAgainst(protocol, belief, () => `${id} ${seed}`);
      const wrong = options.filter((option) => option.id !== key);
      expect(wrong.map((option) => explanation.misconceptions[option.id])).toContain(belief);
    }
  },
);

test.each([
  ['slides', 'old-entries-count'],
  ['discuss', undefined],
  ['missions', undefined],
])(
  'with a %s step between Raft’s Figure 8 puzzle and a vote, the misconception that the vote targets is %s',
  (kind, belief) => {
    const steps = [{ kind: 'warm-up', puzzle: 'figure-8' }, { kind }, { kind: 'discuss' }];
    expect(refutedBefore(outline, { ...NO_CLASS, plan: { steps, at: 2 } })).toBe(belief);
  },
);
