/** When each try began, which decides whose work counts where a student has used several devices. */
import { mapped, withEntry, without } from '../base/collections.ts';
import { scopeKey } from './evidence.ts';
import type { EvidencePart, TriesDeclaration } from './types.ts';

export const triesPart: EvidencePart<TriesDeclaration> = {
  state: {},
  events: {
    'try-begun'({ tries }, { scope, who, at, trust, record }) {
      const key = scopeKey(scope);
      return { tries: withEntry(tries, key, withEntry(tries?.get(key), who, { at, trust, record })) };
    },
  },
  follows: {
    deleted: ({ tries }, { who }) => ({ tries: tries && mapped(tries, (all) => without(all, who)) }),
  },
};
