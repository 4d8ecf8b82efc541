/** The credentials of those who teach a class, and whether it is a rehearsal. */
import { withItem } from '../base/collections.ts';
import { logAsEvent } from '../base/part.ts';
import { done } from '../base/decision.ts';
import type {
  PeopleDecision,
  PeoplePart,
  TeamDeclaration,
  PeopleState,
  PassphraseChange,
  PeopleEvent,
} from './types.ts';
import { teacherByToken } from './students.ts';

export const teamPart: PeoplePart<TeamDeclaration> = {
  state: { code: '', link: '', passphrase: '', rehearsal: null },
  commands: {
    'end-rehearsal': ({ rehearsal }) =>
      rehearsal === 'on' ? done({ type: 'rehearsal-set', status: 'ended' }) : done(),
  },
  internalCommands: {
    relink: (_, command) => done({ ...command, type: 'relinked' }),
    'add-link': (state, { link }) => (teacherByToken(state, link) ? done() : done({ type: 'link-added', link })),
    'remove-link': (_, { link }) => done({ type: 'links-removed', links: [link] }),
    'change-passphrase': changePassphrase,
    'colleague-set': logAsEvent,
    visited: logAsEvent,
  },
  events: {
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
function changePassphrase(state: PeopleState, { passphrase, sender, signedOut }: PassphraseChange): PeopleDecision {
  const changed: PeopleEvent = { type: 'passphrase-set', passphrase };
  if (signedOut.length === 0) return done(changed);
  if (!signedOut.includes(state.link)) return done(changed, { type: 'links-removed', links: signedOut });
  const kept = state.addedLinks?.filter((link) => link !== sender && !signedOut.includes(link)) ?? [];
  const addedAgain = kept.map((link): PeopleEvent => ({ type: 'link-added', link }));
  return done(changed, { type: 'relinked', link: sender }, ...addedAgain);
}
