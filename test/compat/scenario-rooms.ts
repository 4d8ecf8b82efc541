/** The part of the scenario for how a room's single game ends, a new host, and the march. */
import {
  ACCEPTED,
  clientsOf,
  PROMISE,
  SETTINGS,
  VALLEY,
  type Client,
  type Recording,
  type SeenEvent,
} from './recording.ts';

const MARCH = {
  protocol: 'march',
  campaign: true,
  armies: 3,
  clock: 'relaxed',
  road: 'SILKROAD',
  level: 'coached',
  valley: VALLEY,
  pace: SETTINGS.pace,
  dawn: 1000,
};
/** People hold every seat, so nothing depends on the bots. */
const FRIENDS = ['Ari', 'Bea', 'Col', 'Dot', 'Eno', 'Fay'];
const SEATS = ['P1', 'P2', 'P3', 'A1', 'A2', 'A3'];
/** The longest that a request of the march takes to arrive. */
const WALK_MS = 2000;
/** One of officer 1's numbers. */
const ABOVE_VANGUARD = 19;

/** A room with each player's token. The first is the host of a room of friends. */
export interface Company {
  readonly code: string;
  readonly tokens: Readonly<Record<string, string>>;
}

type Seated = Record<string, Client>;

export async function openRoom(
  recording: Recording,
  settings: object,
  names: readonly string[],
  seats: readonly string[],
) {
  const [host] = Object.values(clientsOf(recording, ...names));
  const { code, token } = await host.send('open', { name: names[0], settings });
  const tokens: Record<string, string> = {};
  for (const [i, [name, player]] of Object.entries(clientsOf(recording, ...names)).entries()) {
    tokens[name] = i === 0 ? token : (await player.send('join', { code, name, token: player.token })).token;
    await player.enter(code, tokens[name]);
    await player.arrange('sit', { seat: seats[i] });
  }
  return { code, tokens };
}

/** Everyone enters the room's current game. */
export async function gather(recording: Recording, { code, tokens }: Company) {
  const seats: Seated = {};
  let session = '';
  for (const [name, player] of Object.entries(clientsOf(recording, ...Object.keys(tokens)))) {
    const { room } = await player.enter(code, tokens[name]);
    seats[room.you.seat ?? ''] = player;
    session = room.game?.session ?? '';
  }
  return { seats, session };
}

/** Every open socket slows down each later step. */
export async function hangUp(clients: Record<string, Client>): Promise<void> {
  for (const client of Object.values(clients)) await client.send('hang up');
}

/** A game with nothing left to decide goes on until the host ends it, and guests wait for the record's release. */
async function singleGame(recording: Recording) {
  const company = await openRoom(recording, SETTINGS, ['Gil', 'Hua', 'Ida', 'Jon'], ['P1', 'P2', 'A1', 'A2']);
  await clientsOf(recording, 'Gil').Gil.arrange('start');
  const { seats, session } = await gather(recording, company);
  const { P1: host, P2: guest, A1, A2 } = seats;
  const proposal = { n: 1, value: '06:00' };
  await host.act('prepare', { to: ['A1', 'A2'], n: 1 });
  await host.wait();
  for (const general of [A1, A2]) await general.answer(PROMISE);
  await host.wait();
  await host.act('accept', { to: ['A1', 'A2'], ...proposal });
  await host.wait();
  await host.act('claim', { ...proposal, evidence: await acceptances(seats, ACCEPTED) });
  await host.act('announce', { to: ['P2', 'A1', 'A2'], value: proposal.value });
  await host.wait();
  for (const officer of [host, guest]) await officer.act('order', { value: proposal.value });
  await host.wait(30_000);
  await guest.enter(company.code);
  await host.send('record', {}, 'record-closed');
  await host.act('end');
  await guest.send('record', {}, 'record-closed');
  const link = { code: company.code, token: guest.token, session, seat: null, days: 7 };
  await guest.send('POST /shares', link, 'record-closed');

  await host.send('hang up');
  await guest.wait(21_000);
  await guest.arrange('take-over');
  await hangUp(seats);
  return company.code;
}

/** The verdict arrives before the last question, which is about another game. */
async function earlyEnding(recording: Recording): Promise<void> {
  const { Kit } = clientsOf(recording, 'Kit');
  const steps = [
    { do: 'prepare', by: 'P1' },
    { do: 'ask', topic: 'majorities' },
  ];
  const company = await openRoom(recording, { ...SETTINGS, scene: { officers: ['P1'], steps } }, ['Kit'], ['A1']);
  await Kit.arrange('fill');
  await Kit.arrange('start');
  await gather(recording, company);
  await Kit.wait(2000);
  await Kit.send('ending', {}, 'game-on');
  await Kit.answer(PROMISE);
  await Kit.wait(2000);
  await Kit.send('ending', {});
  await Kit.act('end');
  await hangUp({ Kit });
}

/** Generals 1 and 2 accept in turn. Returns the letters that officer 1 gets. */
async function acceptances({ P1, A1, A2 }: Seated, answer: object): Promise<string[]> {
  const evidence = [];
  for (const general of [A1, A2]) {
    await general.answer(answer);
    await P1.wait();
    evidence.push(P1.lastLetter());
  }
  return evidence;
}

/** The general's right answer to a prepare. It reports any vote that the vanguard left at that fort. */
function promiseOf(general: Client, { id: re, n }: SeenEvent['letter']) {
  const fort = Number.parseInt(re);
  const page = general.seen('answered').findLast((event) => Number.parseInt(event.re) === fort)?.notebook;
  return { fort, re, entry: { promised: n }, reply: { kind: 'promise', accepted: page?.accepted ?? null } };
}

/** Officer 1 gets two promises for the first night's first fort, on foot, and sends a proposal. */
export async function besiege({ P1, P2, A1, A2 }: Seated): Promise<void> {
  await P2.act('signal', { fort: 2, say: 'mine' });
  await P2.act('signal', { fort: 2, say: 'help' }, 'too-soon');
  await P1.wait(WALK_MS);
  await P1.act('prepare', { fort: 1, to: ['A1', 'A2'], n: ABOVE_VANGUARD });
  await P1.wait(WALK_MS);
  const promises = [A1, A2].map((general) => promiseOf(general, general.received(1)[0]));
  for (const [i, general] of [A1, A2].entries()) await general.act('answer', promises[i]);
  await P1.wait(WALK_MS + 2500);
  // On the first night, all reports have the same time.
  const value = promises[0].reply.accepted?.value ?? '06:00';
  await P1.act('accept', { fort: 1, to: ['A1', 'A2'], n: ABOVE_VANGUARD, value });
}

/** The acceptances come by horse, and the armies attack. */
export async function takeFort(seats: Seated): Promise<void> {
  await seats.P1.wait(WALK_MS);
  const [{ n, value }] = seats.A1.received(1);
  const entry = { promised: n, accepted: { n, value } };
  const evidence = await acceptances(seats, { ...ACCEPTED, entry, fort: 1, horse: true });
  await seats.P1.act('attack', { fort: 1, n, value, evidence });
  await seats.P1.wait(WALK_MS);
}

/** General 1 answers a long letter in one envelope, and general 2 page by page. */
async function longLetter({ P1, A1, A2 }: Seated): Promise<void> {
  const letter = { to: ['A1', 'A2'], n: ABOVE_VANGUARD };
  await P1.act('long-prepare', { ...letter, forts: [1, 1] }, 'bad-envelope');
  await P1.act('long-prepare', { ...letter, forts: [1, 4] });
  await P1.wait(WALK_MS);
  await A1.act('long-answer', { answers: A1.received(2).map((page) => promiseOf(A1, page)), horse: true });
  for (const page of A2.received(2)) await A2.act('answer', promiseOf(A2, page));
  await P1.wait(WALK_MS + 2500);
}

const turncoatAmong = (seats: Seated): string => SEATS.find((seat) => seats[seat].seen('turned').length > 0) ?? '';

/** The turncoat can't break a rule, and an accusation needs a majority. */
async function turncoatsVote(seats: Seated): Promise<void> {
  await longLetter(seats);
  const turncoat = turncoatAmong(seats);
  const n = ABOVE_VANGUARD + SEATS.indexOf(turncoat) + 1;
  await seats[turncoat].act('prepare', { fort: 2, to: ['A1'], n }, 'blocked');
  await seats.A1.wait(70_000);
  for (const general of SEATS.slice(3)) await seats[general].act('accuse', { seat: turncoat });
}

/** A whole march, in which the host cuts the middle three nights short. A fort is then shared and forked. */
async function march(recording: Recording) {
  const company = await openRoom(recording, MARCH, FRIENDS, SEATS);
  const { Ari, Bea } = clientsOf(recording, 'Ari', 'Bea');
  await Ari.arrange('start');
  const first = await gather(recording, company);
  await besiege(first.seats);
  await takeFort(first.seats);
  for (let night = 2; night <= 5; night += 1) {
    await Ari.act('end');
    await Ari.arrange('start');
  }
  const last = await gather(recording, company);
  await turncoatsVote(last.seats);
  await Ari.act('end');

  const session = `${first.session}.1`;
  const { text } = await Bea.send('record', { session });
  const { link } = await Bea.send('POST /shares', {
    code: company.code,
    token: Bea.token,
    session,
    seat: null,
    days: 7,
  });
  const opening = `${text.split('\n').slice(0, 8).join('\n')}\n`;
  await Bea.send('POST /forks', { name: 'Bea', seat: 'P1', token: Bea.token, text: opening });
  await hangUp(last.seats);
  return { company, link, nights: [first.session, last.session] };
}

export async function roomsFirstVisit(recording: Recording) {
  const single = await singleGame(recording);
  await earlyEnding(recording);
  return { single, ...(await march(recording)) };
}

type Stored = Awaited<ReturnType<typeof roomsFirstVisit>>;

/** The friends begin a second march, and pause while a proposal is on its way. */
export async function unfinishedMarch(recording: Recording, { company }: Stored): Promise<void> {
  const { Ari } = clientsOf(recording, 'Ari');
  for (const friend of Object.values((await gather(recording, company)).seats))
    await friend.arrange('ready', { on: true });
  await besiege((await gather(recording, company)).seats);
  await Ari.act('pause');
}

/** The new host releases the single game. The friends take their fort, and look at their first march. */
export async function roomsReturnVisit(recording: Recording, { single, company, link, nights }: Stored) {
  const { Hua, Ida, Ari, Bea } = clientsOf(recording, 'Hua', 'Ida', 'Ari', 'Bea');
  for (const player of [Hua, Ida]) await player.enter(single);
  await Ida.send('record', {}, 'record-closed');
  await Hua.arrange('release');
  await Ida.send('record', {});

  const { seats } = await gather(recording, company);
  await Ari.act('resume');
  await takeFort(seats);
  await Ari.act('end');
  await Bea.send('record', {});
  for (const session of nights) await Bea.send('record', { session });
  await Bea.send('POST /shared', { link });
}
