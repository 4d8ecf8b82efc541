/** Opens a class, which gives it its credentials, its settings and its first agenda. */
import type { WholePart, OpeningDeclaration, ClassEvent } from './types.ts';
import { done } from '../base/decision.ts';
import { adoptTickets } from '../meetings/participation/marking-rules.ts';

export const openingPart: WholePart<OpeningDeclaration> = {
  internalCommands: {
    open(state, { code, link, passphrase, settings, agenda, rehearsal, trialEnds, past }) {
      const opened: ClassEvent = { type: 'opened', code, link, passphrase, settings, ...(past && { past }) };
      const planned: readonly ClassEvent[] = agenda === undefined ? [] : [{ type: 'planned', steps: agenda }];
      const trial = trialEnds !== undefined && { trialEnds };
      const rehearsed: readonly ClassEvent[] = rehearsal ? [{ type: 'rehearsal-set', status: 'on', ...trial }] : [];
      return done(opened, ...rehearsed, ...planned, ...adoptTickets(state));
    },
  },
  events: {
    opened: (_, { code, link, passphrase, settings, past }) => ({
      code,
      ownerTokenHash: link,
      passphrase,
      settings,
      ...(past && { past }),
    }),
  },
};
