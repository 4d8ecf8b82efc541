/** The part of the scenario for the cunning red army, and for commands that arrive late. */
import { clientsOf, SETTINGS, type Client, type Recording, type SeenEvent } from './recording.ts';
import { gather, hangUp, openRoom } from './scenario-rooms.ts';

const WISHES = ['06:00', '07:00', '08:00'];
const CUNNING = { ...SETTINGS, armies: 3, wishes: WISHES, level: 'exam', battle: true, cunning: true };
const GENERALS = ['A1', 'A2', 'A3'];
const MAJORITY = 2;
const MAX_TURNS = 60;

type Seated = Record<string, Client>;
type Letter = SeenEvent['letter'];

/** Entering a room again repeats its log. */
function lettersOf(player: Client, type: 'sent' | 'delivered'): Letter[] {
  return [...new Map(player.seen(type).map(({ letter }) => [letter.id, letter])).values()];
}

/** A `careless` general reports no vote in a promise. */
async function answerLetters(general: Client, careless: boolean): Promise<void> {
  for (const { id: re, kind, n, value } of lettersOf(general, 'delivered')) {
    const answers = general.seen('answered');
    if (kind === 'announce' || answers.some((one) => one.re === re)) continue;
    const { promised = 0, accepted = null } = answers.at(-1)?.notebook ?? {};
    const answer = (entry: object, reply: object) => general.act('answer', { re, entry, reply });
    if (kind === 'prepare' && n > promised)
      await answer({ promised: n }, { kind: 'promise', accepted: careless ? null : accepted });
    else if (kind === 'accept' && n >= promised)
      await answer({ promised: n, accepted: { n, value } }, { kind: 'accepted' });
    else await answer({}, { kind: 'reject', promised });
  }
}

/** Takes the officer's latest round one step further, if its letters allow that. */
async function continueRound(officer: Client, army: number): Promise<void> {
  if (officer.seen('ordered').length > 0) return;
  const sent = lettersOf(officer, 'sent');
  const received = lettersOf(officer, 'delivered');
  const news = received.find(({ kind }) => kind === 'announce');
  if (news !== undefined) {
    await officer.act('order', { value: news.value });
    return;
  }
  const last = sent.at(-1);
  if (last === undefined) return;
  const { n } = last;
  const replies = received.filter(
    (one) => one.n === n && one.kind === (last.kind === 'prepare' ? 'promise' : 'accepted'),
  );
  if (new Set(replies.map(({ from }) => from)).size < MAJORITY) return;
  if (last.kind === 'prepare') {
    const [highest] = replies.flatMap(({ accepted }) => accepted ?? []).sort((a, b) => b.n - a.n);
    await officer.act('accept', { to: GENERALS, n, value: highest?.value ?? WISHES[army - 1] });
    return;
  }
  const { value } = last;
  await officer.act('claim', { n, value, evidence: replies.map(({ id }) => id) });
  await officer.act('announce', { to: [1, 2, 3].filter((other) => other !== army).map((other) => `P${other}`), value });
  await officer.act('order', { value });
}

/** Everyone makes the moves that are due, a second apart, until `isDone`. */
export async function playUntil(seats: Seated, isDone: (turn: number) => boolean, careless = false): Promise<void> {
  for (let turn = 0; !isDone(turn); turn += 1) {
    if (turn === MAX_TURNS) throw new Error('The battle is stuck.');
    for (const [seat, player] of Object.entries(seats).sort()) {
      await (seat.startsWith('A') ? answerLetters(player, careless) : continueRound(player, Number(seat[1])));
    }
    await seats.P1.wait(1000);
  }
}

export const hasEnded = (seats: Seated) => () => seats.P1.seen('ended').length > 0;

/** Each officer begins a round once the one before has proposed, as the red army wants. Some letters are then being held. */
export async function threeRounds(seats: Seated, careless = false): Promise<void> {
  for (const n of [1, 2, 3]) {
    const officer = seats[`P${n}`];
    await officer.act('prepare', { to: GENERALS, n });
    const hasProposed = () => lettersOf(officer, 'sent').some(({ kind }) => kind === 'accept');
    await playUntil(seats, (turn) => (n === 3 ? turn === 2 : hasProposed()), careless);
  }
}

async function lateCommands(recording: Recording, code: string, seats: Seated, earlier: string): Promise<void> {
  const { P1 } = seats;
  const late = (id: string, seen: object, refusal: string) =>
    P1.send('act', { id, seen, command: { type: 'prepare', to: GENERALS, n: 4 } }, refusal);
  await late('for-the-last-battle', { session: earlier }, 'too-late');
  const { session } = (await P1.enter(code)).room.game ?? {};
  await late('before-my-own-move', { session, have: 0 }, 'overtaken');
  const payload = { code, token: P1.token, session: null, have: 0 };
  await recording.perform({ who: 'reconnected', request: 'enter', payload, replaces: P1.who });
  await hangUp(clientsOf(recording, 'reconnected'));
}

/**
 * The generals hide their votes, and the red army gets two times chosen. The players then swap roles and play correctly,
 * and pause while it holds their letters.
 */
export async function cunningFirstVisit(recording: Recording) {
  const { Gwen } = clientsOf(recording, 'Gwen');
  const names = ['Gwen', 'Hugo', 'Iris', 'Jude', 'Kofi', 'Lena'];
  const company = await openRoom(recording, CUNNING, names, ['P1', 'P2', 'P3', ...GENERALS]);
  await Gwen.arrange('start');
  const first = await gather(recording, company);
  await threeRounds(first.seats, true);
  await playUntil(first.seats, hasEnded(first.seats), true);

  await Gwen.arrange('start', { swap: true });
  const { seats } = await gather(recording, company);
  await threeRounds(seats);
  await Gwen.act('pause');
  await lateCommands(recording, company.code, seats, first.session);
  await hangUp(seats);
  return { company, session: first.session };
}

/** The red army goes on with its agenda, and loses. Everyone is then a veteran, so the next two battles are dealt differently. */
export async function cunningReturnVisit(recording: Recording, stored: Awaited<ReturnType<typeof cunningFirstVisit>>) {
  const { Gwen, Hugo } = clientsOf(recording, 'Gwen', 'Hugo');
  const { seats } = await gather(recording, stored.company);
  await Gwen.act('resume');
  await playUntil(seats, hasEnded(seats));
  await Hugo.send('record', {});
  await Hugo.send('record', { session: stored.session });
  await hangUp(clientsOf(recording, ...Object.keys(stored.company.tokens).slice(1)));
  for (const kept of [{}, { keepLevel: true }]) {
    await Gwen.arrange('settle', { settings: { ...CUNNING, level: 'coached', ...kept } });
    await Gwen.arrange('start');
    await Gwen.enter(stored.company.code, stored.company.tokens['Gwen']);
    await Gwen.act('end');
  }
  await hangUp({ Gwen });
}
