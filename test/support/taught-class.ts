/** A class that has had one meeting, in which half of the students have a misconception. */
import { newToken } from '#server/system/random-ids.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import { conceptsOf } from '#shared/learning/questions/concepts.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { BattleClass } from './battle-class.ts';

export const GAMES = {
  battles: { step: { sets: true } },
  nights: { step: { kind: 'missions' } },
  lessons: { step: { kind: 'play', lesson: 'all-at-once' } },
  'two-phase commit': { step: { kind: 'missions' }, protocol: 'two-phase-commit' },
};

/** The class is still at its games. */
export async function playedClass(seed, { step, protocol = 'paxos' } = GAMES.battles, students = 6, seconds = 420) {
  const { outline } = protocolIn(PROTOCOLS, { protocol });
  const live = await BattleClass.open(seed, step);
  await live.teach({ type: 'settle', settings: { ...live.desk.view.settings, room: defaultSettings(outline) } });
  const habits = protocol === 'paxos' ? ['reporting', 'accepting', 'promising', 'choosing'] : conceptsOf(outline);
  for (let i = 0; i < students; i += 1) await live.arrive(1, i % 3 === 2 ? 'correct' : habits[i % habits.length]);
  await live.teach({ type: 'go', from: 0, to: 1, tracksRules: true });
  await live.pass(seconds);
  return live;
}

export async function taughtClass(...how) {
  const live = await playedClass(...how);
  await live.teach({ type: 'next-meeting', from: 1 });
  return live;
}

export const recapOf = async (live, more = {}) => (await live.desk.ask('recap', { meeting: 1, ...more })).recap;

export async function assistantOf(live, sections) {
  const token = newToken();
  await live.desk.ask('team', { command: { type: 'invite', token, name: 'Tam', role: 'assistant', sections } });
  const line = live.server.connect();
  await line.ask('enterClass', { code: live.code, token });
  return line;
}

export const momentOf = ({ origin: { session, seq, seat } }) => ({ session, seq, seat });
