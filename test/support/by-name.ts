/** Signs a browser in by a name, with the PIN that all students in tests share. */
import type { Requests } from '#shared/wire/schemas.ts';
import type { Answer } from '#shared/wire/wire.ts';

export const PIN = '480516';

/** Joins if the name is new, and otherwise comes back as the student who has it. */
export async function attendByName(
  attend: (request: Requests['attend']) => Promise<Answer<'attend'>>,
  request: Omit<Requests['attend'], 'pin' | 'newPin'>,
): Promise<Answer<'attend'>> {
  const answer = await attend({ ...request, newPin: PIN });
  return !answer.ok && answer.code === 'enter-pin' ? attend({ ...request, pin: PIN }) : answer;
}
