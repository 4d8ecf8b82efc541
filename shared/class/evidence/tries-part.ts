/** When each try began, which orders the tries of a student who has been merged. */
import { mapped, withEntry, without } from '../base/collections.ts';
import { scopeKey } from './evidence.ts';
import type { EvidencePart, TriesDeclaration } from './types.ts';

export const triesPart: EvidencePart<TriesDeclaration> = {
  state: {},
  events: {
    'try-begun'({ tries }, { type: _, scope, who, ...start }) {
      const key = scopeKey(scope);
      return { tries: withEntry(tries, key, withEntry(tries?.get(key), who, start)) };
    },
  },
  follows: {
    deleted: ({ tries }, { who }) => ({ tries: tries && mapped(tries, (all) => without(all, who)) }),
  },
};
