/** Opening a class, and the credentials of those who teach it. */
import { withItem } from '../collections.ts';
import { logAsEvent, type ClassPart } from '../model/class-part.ts';
import type { ClassEvent } from '../model/class.ts';
import { done } from '../model/decision.ts';
import type { StoredStep } from '../model/agenda.ts';
import type { Colleague } from '../model/team.ts';
import { teacherByToken } from '../state/students.ts';
import { adoptTickets } from './marks.ts';
import type { ClassSettings } from './rooms.ts';

/** A rehearsal is a class with simulated students. Once it has ended, it admits nobody. */
export type RehearsalStatus = 'on' | 'ended';

type TeamRecord =
  /** `passphrase` is a hash. */
  | { readonly type: 'passphrase-set'; readonly passphrase: string }
  | { readonly type: 'colleague-set'; readonly colleague: Colleague }
  /** The instructor opened the class. This counts as use, so it postpones the class's deletion. */
  | { readonly type: 'visited' };

interface Team {
  state: {
    readonly code: string;
    readonly link: string;
    /** The hashes of the instructor's other tokens, which the passphrase has added since `link` was last replaced. */
    readonly addedLinks?: readonly string[] | undefined;
    readonly passphrase: string;
    /** The owner's colleagues, in order of invitation. */
    readonly team?: readonly Colleague[];
    /** Null for a real class. */
    readonly rehearsal: RehearsalStatus | null;
  };
  /** Does nothing in a real class. */
  commands: { readonly type: 'end-rehearsal' };
  internalCommands:
    | {
        readonly type: 'open';
        readonly code: string;
        readonly link: string;
        readonly passphrase: string;
        readonly settings: ClassSettings;
        readonly plan?: readonly StoredStep[] | undefined;
        readonly rehearsal?: boolean | undefined;
      }
    | { readonly type: 'relink'; readonly link: string }
    | { readonly type: 'add-link'; readonly link: string }
    | TeamRecord;
  events:
    /** `link` and `passphrase` are hashes of the credentials for the instructor's dashboard. */
    | {
        readonly type: 'opened';
        readonly code: string;
        readonly link: string;
        readonly passphrase: string;
        readonly settings: ClassSettings;
      }
    /** The instructor's link is replaced. The old link and all added ones stop working. */
    | { readonly type: 'relinked'; readonly link: string }
    /** The passphrase was entered on a device, whose token works beside the instructor's link. */
    | { readonly type: 'link-added'; readonly link: string }
    | { readonly type: 'rehearsal-set'; readonly status: RehearsalStatus }
    | TeamRecord;
}

declare module '../model/class.ts' {
  interface DeclaredParts {
    team: Team;
  }
}

export const teamPart: ClassPart<Team> = {
  state: { code: '', link: '', passphrase: '', rehearsal: null },
  commands: {
    'end-rehearsal': ({ rehearsal }) =>
      rehearsal === 'on' ? done({ type: 'rehearsal-set', status: 'ended' }) : done(),
  },
  internalCommands: {
    open(state, { code, link, passphrase, settings, plan, rehearsal }) {
      const opened: ClassEvent = { type: 'opened', code, link, passphrase, settings };
      const planned: readonly ClassEvent[] = plan === undefined ? [] : [{ type: 'planned', steps: plan }];
      const rehearsed: readonly ClassEvent[] = rehearsal ? [{ type: 'rehearsal-set', status: 'on' }] : [];
      return done(opened, ...rehearsed, ...planned, ...adoptTickets(state));
    },
    relink: (_, { link }) => done({ type: 'relinked', link }),
    'add-link': (state, { link }) => (teacherByToken(state, link) ? done() : done({ type: 'link-added', link })),
    'passphrase-set': logAsEvent,
    'colleague-set': logAsEvent,
    visited: logAsEvent,
  },
  events: {
    opened: (_, { code, link, passphrase, settings }) => ({ code, link, passphrase, settings }),
    // A retry names the same link, and must not sign out a device that was added in between.
    relinked: (state, { link }) => (link === state.link ? {} : { link, addedLinks: undefined }),
    'link-added': ({ addedLinks = [] }, { link }) => ({ addedLinks: [...addedLinks, link] }),
    'rehearsal-set': (_, { status }) => ({ rehearsal: status }),
    'passphrase-set': (_, { passphrase }) => ({ passphrase }),
    'colleague-set': ({ team = [] }, { colleague }) => ({ team: withItem(team, colleague) }),
    visited: () => ({}),
  },
};
