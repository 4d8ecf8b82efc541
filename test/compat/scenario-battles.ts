/** The part of the scenario for a room's battles and its story. */
import { ACCEPTED, clientsOf, SETTINGS, type Client, type Recording } from './recording.ts';
import { gather, hangUp, openRoom, type Company } from './scenario-rooms.ts';

const BATTLE = { ...SETTINGS, battle: true };
const STORY = { ...BATTLE, armies: 3, wishes: ['06:00', '07:00', '08:00'], story: 'one-after-another' };
const PROPOSAL = { n: 1, value: '06:00' };

type Seated = Record<string, Client>;

/** The officer writes to every general, and each gives this answer. Returns the letters that the officer gets. */
async function exchange(seats: Seated, officer: Client, type: string, fields: object, answer: object) {
  const to = Object.keys(seats).filter((seat) => seat.startsWith('A'));
  await officer.act(type, { ...fields, to });
  await officer.wait(1500);
  for (const general of to) await seats[general].answer(answer);
  await officer.wait(1500);
  return officer.received(to.length).map(({ id }) => id);
}

const prepare = (seats: Seated, officer: Client, n: number, accepted: object | null) =>
  exchange(seats, officer, 'prepare', { n }, { entry: { promised: n }, reply: { kind: 'promise', accepted } });

async function proposeAndClaim(seats: Seated): Promise<void> {
  await seats.P1.act('claim', { ...PROPOSAL, evidence: await exchange(seats, seats.P1, 'accept', PROPOSAL, ACCEPTED) });
}

/** The battle ends by itself once both armies have an order. */
async function finishBattle(seats: Seated): Promise<void> {
  const { P1, P2 } = seats;
  await proposeAndClaim(seats);
  await P1.act('announce', { to: ['P2'], value: PROPOSAL.value });
  await P1.wait();
  for (const officer of [P1, P2]) await officer.act('order', { value: PROPOSAL.value });
  await P1.wait(2000);
}

/** One whole battle, which a guest forks. The players then swap roles, and pause halfway through the next. */
async function battles(recording: Recording) {
  const { Tia, Udo } = clientsOf(recording, 'Tia', 'Udo');
  const company = await openRoom(recording, BATTLE, ['Tia', 'Udo', 'Val', 'Wen'], ['P1', 'P2', 'A1', 'A2']);
  await Tia.arrange('start');
  const first = await gather(recording, company);
  await prepare(first.seats, first.seats.P1, 1, null);
  await finishBattle(first.seats);
  const { text } = await Udo.send('record', {});
  const opening = `${text.split('\n').slice(0, 8).join('\n')}\n`;
  await Udo.send('POST /forks', { name: 'Udo', seat: 'P1', token: Udo.token, text: opening, battle: true });

  await Tia.arrange('start', { swap: true });
  const { seats } = await gather(recording, company);
  await prepare(seats, seats.P1, 1, null);
  await Tia.act('pause');
  await hangUp(seats);
  return { company, session: first.session };
}

/** The story's first scene, in which officer 2 learns the time from the promises. */
async function story(recording: Recording): Promise<Company> {
  const names = ['Xia', 'Yul', 'Zed', 'Ash', 'Bix'];
  const company = await openRoom(recording, STORY, names, ['P1', 'P2', 'A1', 'A2', 'A3']);
  await clientsOf(recording, 'Xia').Xia.arrange('start');
  const { seats } = await gather(recording, company);
  const { P1, P2 } = seats;
  await prepare(seats, P1, 1, null);
  await proposeAndClaim(seats);
  await P2.wait(1500);
  await P2.act('claim', { ...PROPOSAL, evidence: await prepare(seats, P2, 2, PROPOSAL) });
  await P2.wait(4000);
  await P2.send('record', {});
  await hangUp(seats);
  return company;
}

export async function battlesFirstVisit(recording: Recording) {
  return { cast: await story(recording), ...(await battles(recording)) };
}

/** The second battle is played to its end, and guests fetch all three records. */
export async function battlesReturnVisit(recording: Recording, stored: Awaited<ReturnType<typeof battlesFirstVisit>>) {
  const { Tia, Udo, Yul } = clientsOf(recording, 'Tia', 'Udo', 'Yul');
  const { seats } = await gather(recording, stored.company);
  await Tia.act('resume');
  await finishBattle(seats);
  await Udo.send('record', {});
  await Udo.send('record', { session: stored.session });
  await Yul.enter(stored.cast.code);
  await Yul.send('record', {});
  await hangUp({ ...seats, Yul });
}
