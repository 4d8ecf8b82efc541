/** The part of the scenario for rooms of friends: drawn sets, guesses, standing orders and matches. */
import { clientsOf, SETTINGS, type Client, type Recording } from './recording.ts';
import { hasEnded, playUntil, threeRounds } from './scenario-cunning.ts';
import { gather, hangUp, openRoom, type Company } from './scenario-rooms.ts';

const AMONG_FRIENDS = {
  ...SETTINGS,
  armies: 3,
  wishes: ['06:00', '07:00', '08:00'],
  battle: true,
  cunning: true,
  sets: true,
  drawn: true,
  versus: true,
  predictions: true,
  standingOrders: true,
};
const GENERALS = ['A1', 'A2', 'A3'];
const SEATS = ['P1', 'P2', 'P3', ...GENERALS];
/** People hold every seat, so nothing depends on the bots. */
const COMRADES = ['Noor', 'Olek', 'Petra', 'Quin', 'Rafa', 'Sumi'];
const DEFENDERS = ['Anke', 'Bao', 'Ciro', 'Dina', 'Ezra', 'Fia'];
const COMMANDER = 'Goran';

async function startBattle(recording: Recording, company: Company, fields: object = {}) {
  const [host] = Object.values(clientsOf(recording, ...Object.keys(company.tokens)));
  await host.arrange('start', fields);
  return { host, ...(await gather(recording, company)) };
}

/** Two generals guess in the first battle, which is played to dawn. The second set is drawn, and is paused after a guess. */
async function drawnSet(recording: Recording): Promise<Company> {
  const company = await openRoom(recording, AMONG_FRIENDS, COMRADES, SEATS);
  const { host, seats } = await startBattle(recording, company);
  await threeRounds(seats);
  await seats.A1.arrange('predict', { value: '06:00', stands: true });
  await seats.A2.arrange('predict', { value: '06:00', stands: false });
  await seats.P1.arrange('predict', { value: '06:00', stands: true }, 'no-question');
  await playUntil(seats, hasEnded(seats));
  for (let left = 3; left > 0; left -= 1) {
    await startBattle(recording, company);
    await host.act('end');
  }
  const drawn = await startBattle(recording, company, { swap: true });
  await drawn.seats.P1.act('prepare', { to: GENERALS, n: 1 });
  await playUntil(drawn.seats, (turn) => turn === 4);
  await drawn.seats.A1.arrange('predict', { value: '07:00', stands: true });
  await host.act('pause');
  await hangUp(drawn.seats);
  return company;
}

/** The commander makes each kind of move on officer 1's prepares, and one that isn't theirs to make. */
async function harass(commander: Client, officer: Client): Promise<void> {
  await officer.act('prepare', { to: GENERALS, n: 1 });
  const [first, second, third] = officer.seen('sent').map(({ letter }) => ({ letter: letter.id, copy: 1 }));
  await commander.act('capture', first);
  await commander.act('copy', second);
  await commander.act('hold', third);
  await commander.act('delay', { ...second, by: 1000 }, 'not-your-act');
}

/** `gather` files the player without a seat under the empty name. */
function sidesOf({ '': commander, ...defenders }: Record<string, Client>) {
  return { commander, defenders };
}

/**
 * The host ends a first match early. In the next, the armies beat the first commander, and the second turn is paused with a letter
 * held and a camp raided.
 */
async function againstAFriend(recording: Recording): Promise<Company> {
  const seated = await openRoom(recording, AMONG_FRIENDS, DEFENDERS, SEATS);
  const { [COMMANDER]: friend } = clientsOf(recording, COMMANDER);
  await friend.send('join', { code: seated.code, name: COMMANDER, token: friend.token });
  await friend.enter(seated.code);
  const company = { code: seated.code, tokens: { ...seated.tokens, [COMMANDER]: friend.token } };

  const { host } = await startBattle(recording, company, { red: 'm2' });
  await host.act('end');
  await host.arrange('end-match');

  const { seats } = await startBattle(recording, company, { red: 'm7' });
  const first = sidesOf(seats);
  await harass(first.commander, first.defenders.P1);
  await first.defenders.P2.act('prepare', { to: GENERALS, n: 2 });
  await playUntil(first.defenders, hasEnded(first.defenders));
  await first.commander.send('record', {});

  const { room } = await host.enter(company.code, company.tokens[host.who]);
  const second = sidesOf((await startBattle(recording, company, { red: room.versus?.next })).seats);
  await harass(second.commander, second.defenders.P1);
  await second.commander.act('raid', { seat: 'A1' });
  await host.act('pause');
  await hangUp(clientsOf(recording, ...Object.keys(company.tokens)));
  return company;
}

export async function friendsFirstVisit(recording: Recording) {
  return { drawn: await drawnSet(recording), versus: await againstAFriend(recording) };
}

/** Both games go on where they were. The commander wins at the deadline, and the server then takes the red army back. */
export async function friendsReturnVisit(recording: Recording, stored: Awaited<ReturnType<typeof friendsFirstVisit>>) {
  const { Noor, Anke } = clientsOf(recording, 'Noor', 'Anke');
  const { seats } = await gather(recording, stored.drawn);
  await Noor.act('resume');
  await playUntil(seats, (turn) => turn === 6);
  await Noor.act('end');
  await Noor.send('record', {});
  await startBattle(recording, stored.drawn, { swap: true });
  await Noor.act('end');
  await Noor.send('record', {});
  await hangUp(seats);

  const everyone = (await gather(recording, stored.versus)).seats;
  await Anke.act('resume');
  while (!hasEnded(everyone)()) await Anke.wait(10_000);
  await Anke.send('record', {});
  await Anke.arrange('start', { red: null });
  await Anke.act('end');
  await hangUp(everyone);
}
