/** A class with two sections in mid-term, for tests about its teaching team. */
import { onTestFinished } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import type { Store } from '#shared/host/base/store.ts';
import { LiveInstructor } from './live-class.ts';
import { accepted, entry, TermClass } from './term-class.ts';

/** Ada (`r1`, `s1`, `p1`) is in Mon, and Zebulon (`r2`, `s2`, `p2`) in Tue. Both had a seat in Mon's meeting, and if `isPlayed`, Ada made a move. */
export async function teamClass(store?: Store, { isPlayed = false } = {}) {
  const term = await TermClass.open(store);
  onTestFinished(() => term.close());
  const owner = term.instructor;
  await term.upload([
    { ...entry('Ada'), section: 'Mon' },
    { ...entry('Zebulon', 'zebulon-id'), section: 'Tue' },
  ]);
  const tokens = [await term.attend('Ada'), await term.attend('Zebulon')];
  await term.assign();
  for (const name of ['Ada', 'Zebulon']) await term.homework(1, { name }, [false]);
  await term.teach({ type: 'seat', all: true });
  const [room] = (await term.desk()).rooms;
  await owner.begin(room);
  if (isPlayed) {
    await term.enter(tokens[0]);
    await term.phone.enterRoom();
    await term.phone.do({ type: 'prepare', to: ['A1'], n: 1 });
  }
  accepted(await owner.request('act', { id: newToken(), command: { type: 'end' }, room }));
  await owner.until(() => owner.desk.played.length > 0, 'the game');
  await term.step('ticket');
  for (const token of tokens) await term.ticket(token, [false]);
  await term.teach({ type: 'label-sitting', sitting: 1, section: 'Mon' });

  /** A connection that has tried to enter the class and the room. */
  async function connect(token: string, origin = term.origin) {
    const one = Object.assign(new LiveInstructor(origin, newToken().slice(0, 8)), { code: term.code });
    onTestFinished(() => one.close());
    await one.enterClass(token);
    await one.request('enter', { code: room, token, session: null, have: 0 });
    return one;
  }

  const team = (command) => owner.request('team', { command });

  async function invite(name: string, role: string, sections: string[] | null = null) {
    const token = newToken();
    accepted(await team({ type: 'invite', token, name, role, sections }));
    return connect(token);
  }

  return { term, owner, room, session: owner.desk.played[0].session, tokens, connect, team, invite };
}
