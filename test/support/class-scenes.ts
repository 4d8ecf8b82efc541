/** Small games that a class might explain wrongly. Each seat has a student, who is named after it. */
import { seatsOf } from '#shared/engine/game/seats.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { headerFor } from './play.ts';
import { parseScene } from './scene/parse.ts';
import { playScene } from './scene/play.ts';

const PROMISED = `
P1 prepare 1 -> A1 A2
deliver prepare 1
A1 A2 promise
deliver promise 1
P1 accept 1 06:00 -> A1 A2`;

const CHOSEN = `${PROMISED}
deliver accept 1
A1 A2 accept`;

/** Officer 2 ignores a report, and 07:00 is chosen after 06:00. */
const SPLIT = `${CHOSEN}
P2 prepare 2 -> A2 A3
deliver prepare 2
A2 A3 promise
deliver promise 2
P2 accept 2 07:00 -> A2 A3
deliver accept 2
A2 A3 accept`;

/** With one acceptance, officer 1 claims 06:00, announces it and attacks, all in one tap. */
const GUESS = `${PROMISED}
deliver accept 1 -> A1
A1 accepts
deliver accepted 1
P1 claims 1 06:00
P1 announce 06:00 -> P2 P3
P1 orders attack 06:00`;

const SCENES = {
  /** After the split, officer 3 proposes a third time without promises, and it is chosen too. */
  lateMistake: `${SPLIT}
P3 accept 3 08:00 -> A1 A3
deliver accept 3
A1 A3 accept`,
  /** Officer 2 makes the same mistake twice, and the second time is after the split. */
  sameMistakeTwice: `${SPLIT}
P2 prepare 5 -> A2 A3
deliver prepare 5
A2 A3 promise
deliver promise 5
P2 accept 5 09:00 -> A2 A3`,
  needlessRefusal: `
P1 prepare 1 -> A1 A2
deliver prepare 1
A1 A2 promise
deliver promise 1
P1 accept 1 06:00 -> A1 A2
deliver accept 1
A1 answers P1 accept 1 with [1 | nothing] reject 1
A2 accepts`,
  /** The others believe the guess, so all three armies attack together at a time that was never chosen. */
  guessBelieved: `${GUESS}
deliver announce
P2 orders attack 06:00
P3 orders attack 06:00`,
  /** Two armies attack at the chosen time, and the third on a guess at another. */
  oneArmyAstray: `${CHOSEN}
deliver accepted 1
P1 announce 06:00 -> P2
deliver announce
P1 orders attack 06:00
P2 orders attack 06:00
P3 orders attack 07:00`,
};

export function classScene(name: keyof typeof SCENES, settings = {}) {
  // The notation requires an expected result, which playing a scene ignores.
  const text = `title ${name}\nchecks O1\n${SCENES[name]}\nverdict undecided stuck\nbattle stalemate`;
  const seats = seatsOf(3);
  const seated = seats.map((seat) => ({ type: 'seated', seat, player: seat, bot: false }));
  const played = playScene(parseScene(text, `${name}.scene`)).record.events.map((event) =>
    event.type === 'delivered' ? { ...event, copy: 1 } : event,
  );
  const events = [...seated, ...played, { type: 'ended' }].map((event, i) => ({ ...event, seq: i + 1, at: 100 * i }));
  const header = { ...headerFor('seed'), id: name, ...settings };
  const students = new Map(seats.map((seat) => [seat, seat]));
  return { session: name, room: name, header, events, verdict: judgeRecord({ header, events }), students, stopped: [] };
}
