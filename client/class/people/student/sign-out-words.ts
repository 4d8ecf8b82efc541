import { HAS_SIGN_IN } from '#client/platform/browser/base.ts';
import { m } from '#messages';

/** What signing out keeps, and how to get back in. */
export function signOutWords(isLink: boolean): string {
  if (!isLink) return m.class_sign_out_typed();
  return HAS_SIGN_IN ? m.class_sign_out_campus() : m.class_sign_out_words();
}
