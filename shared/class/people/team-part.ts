/** Opening a class, and the credentials of those who teach it. */
import { withItem } from '../base/collections.ts';
import { logAsEvent, type ClassPart } from '../base/part.ts';
import type { ClassEvent, ClassState } from '../base/class.ts';
import { done, type ClassDecision } from '../base/decision.ts';
import type { StoredStep } from '../meetings/agenda/agenda.ts';
import type { Colleague } from './team.ts';
import { teacherByToken } from './students.ts';
import { adoptTickets } from '../evidence/portfolio-part.ts';
import type { ClassSettings } from '../meetings/rooms/rooms-part.ts';

/** A rehearsal is a class with simulated students. Once it has ended, it admits nobody. */
export type RehearsalStatus = 'on' | 'ended';

type TeamRecord =
  | { readonly type: 'colleague-set'; readonly colleague: Colleague }
  /** The instructor opened the class. This counts as use, so it postpones the class's deletion. */
  | { readonly type: 'visited' };

/** All three are hashes: of the new passphrase, of the sender's token, and of the tokens that stop working. */
interface PassphraseChange {
  readonly type: 'change-passphrase';
  readonly passphrase: string;
  readonly sender: string;
  readonly signedOut: readonly string[];
}

interface Team {
  state: {
    readonly code: string;
    readonly link: string;
    /** Whoever last replaced `link` may have got in with the passphrase, so a new passphrase must end that link too. */
    readonly linkFromPassphrase?: true | undefined;
    /** The hashes of the owner's other tokens, which the passphrase and campus accounts have added since `link` was last replaced. */
    readonly addedLinks?: readonly string[] | undefined;
    readonly passphrase: string;
    /** The owner's colleagues, in order of invitation. */
    readonly team?: readonly Colleague[];
    /** Null for a real class. */
    readonly rehearsal: RehearsalStatus | null;
    /** When a rehearsal that was opened without a password is deleted, in milliseconds since 1970. */
    readonly trialEnds?: number;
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
        readonly trialEnds?: number | undefined;
      }
    | { readonly type: 'relink'; readonly link: string; readonly withoutPassphrase?: true }
    | { readonly type: 'add-link'; readonly link: string }
    | { readonly type: 'remove-link'; readonly link: string }
    | PassphraseChange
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
    /**
     * The instructor's link is replaced. The old link and all added ones stop working. `withoutPassphrase`: the sender
     * didn't get in with the passphrase. Releases before 0.11.0 didn't log that, and up to 0.4.0 the passphrase itself replaced the link.
     */
    | { readonly type: 'relinked'; readonly link: string; readonly withoutPassphrase?: true }
    /** The passphrase was entered on a device, whose token works beside the instructor's link. */
    | { readonly type: 'link-added'; readonly link: string }
    /** These added tokens stop working. */
    | { readonly type: 'links-removed'; readonly links: readonly string[] }
    /** `passphrase` is a hash, or '' if there is none. */
    | { readonly type: 'passphrase-set'; readonly passphrase: string }
    | { readonly type: 'rehearsal-set'; readonly status: RehearsalStatus; readonly trialEnds?: number }
    | TeamRecord;
}

declare module '../base/class.ts' {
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
    open(state, { code, link, passphrase, settings, plan, rehearsal, trialEnds }) {
      const opened: ClassEvent = { type: 'opened', code, link, passphrase, settings };
      const planned: readonly ClassEvent[] = plan === undefined ? [] : [{ type: 'planned', steps: plan }];
      const trial = trialEnds !== undefined && { trialEnds };
      const rehearsed: readonly ClassEvent[] = rehearsal ? [{ type: 'rehearsal-set', status: 'on', ...trial }] : [];
      return done(opened, ...rehearsed, ...planned, ...adoptTickets(state));
    },
    relink: (_, command) => done({ ...command, type: 'relinked' }),
    'add-link': (state, { link }) => (teacherByToken(state, link) ? done() : done({ type: 'link-added', link })),
    'remove-link': (_, { link }) => done({ type: 'links-removed', links: [link] }),
    'change-passphrase': changePassphrase,
    'colleague-set': logAsEvent,
    visited: logAsEvent,
  },
  events: {
    opened: (_, { code, link, passphrase, settings }) => ({ code, link, passphrase, settings }),
    relinked(state, { link, withoutPassphrase = false }) {
      // A retry names the same link, and must not sign out a device that was added in between.
      if (link === state.link) return {};
      const isFromPassphrase = state.passphrase !== '' && !withoutPassphrase;
      return { link, addedLinks: undefined, linkFromPassphrase: isFromPassphrase || undefined };
    },
    'link-added': ({ addedLinks = [] }, { link }) => ({ addedLinks: [...addedLinks, link] }),
    'links-removed': ({ addedLinks = [] }, { links }) => ({
      addedLinks: addedLinks.filter((link) => !links.includes(link)),
    }),
    'rehearsal-set': (_, { status, trialEnds }) => ({
      rehearsal: status,
      ...(trialEnds !== undefined && { trialEnds }),
    }),
    // Only the operator's `recover` removes a passphrase, and it has just issued the link.
    'passphrase-set': (_, { passphrase }) => ({
      passphrase,
      ...(passphrase === '' && { linkFromPassphrase: undefined }),
    }),
    'colleague-set': ({ team = [] }, { colleague }) => ({ team: withItem(team, colleague) }),
    visited: () => ({}),
  },
};

/** A class always has a link, so if that is signed out, the sender's token takes its place. */
function changePassphrase(state: ClassState, { passphrase, sender, signedOut }: PassphraseChange): ClassDecision {
  const changed: ClassEvent = { type: 'passphrase-set', passphrase };
  if (signedOut.length === 0) return done(changed);
  if (!signedOut.includes(state.link)) return done(changed, { type: 'links-removed', links: signedOut });
  const kept = state.addedLinks?.filter((link) => link !== sender && !signedOut.includes(link)) ?? [];
  const addedAgain = kept.map((link): ClassEvent => ({ type: 'link-added', link }));
  return done(changed, { type: 'relinked', link: sender }, ...addedAgain);
}
