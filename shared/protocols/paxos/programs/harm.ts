import { acceptorOf, type Seat } from '#shared/engine/game/seats.ts';
import { isProtocolEvent } from '../play/record.ts';
import { officerIn } from '../referee.ts';
import { json, listed } from '#shared/learning/lab/phrases.ts';
import { pair } from './phrases.ts';
import { extendsGame } from './play-on.ts';
import type { Trial } from './trial.ts';

/** Consecutive lines with the same words are merged, so `words` takes their seats and the verb's ending. */
interface Line {
  readonly seats: Seat[];
  readonly words: (who: string, s: string) => string;
}

/** A paragraph that follows the trace, or nothing after a stall. `longer` is what `playUntilHarm` has found. */
export const explainHarm = (failed: Trial, longer: Trial | null): string =>
  failed.stalledAt === null ? `\n${harmLines(failed, longer).join('\n')}\n` : '';

function harmLines(failed: Trial, longer: Trial | null): readonly string[] {
  if (longer === null) {
    return ['A short search found no game in which this leads to two different values. It still breaks the rule.'];
  }
  const { referee, setup } = longer;
  const name = (seat: Seat): string => (seat === setup.seat ? `${seat} (the program)` : seat);
  const lines: Line[] = [];
  function say(seat: Seat, words: Line['words']): void {
    const last = lines.at(-1);
    if (last?.words('', '') === words('', '')) last.seats.push(seat);
    else lines.push({ seats: [seat], words });
  }

  const isSequel = extendsGame(longer, failed);
  const start = isSequel ? failed.record('').events.length - 1 : 0;
  for (const event of longer.record('').events.slice(start)) {
    if (event.type === 'crashed') say(setup.seat, (who) => `${who} crashes and restarts.`);
    if (!isProtocolEvent(event)) continue;
    if (event.type === 'claimed') say(event.by, (who) => `${who} decides ${pair(event)}.`);
    if (event.type === 'sent' && event.letter.kind === 'accept') {
      const { letter } = event;
      const promises = officerIn(referee, letter.from).proposer.promises.get(letter.n) ?? [];
      const reports = [...promises].map(([army, report]) => `${acceptorOf(army)}: ${pair(report)}`).join(', ');
      say(letter.from, (who) => `${who} proposes ${pair(letter)}.${reports && ` Its reports are ${reports}.`}`);
    }
    if (event.type !== 'answered') continue;
    const { reply } = event;
    if (reply?.kind === 'promise') say(event.by, (who, s) => `${who} promise${s} ${reply.n}.`);
    if (reply?.kind === 'accepted') say(event.by, (who, s) => `${who} accept${s} ${pair(reply)}.`);
    const chosen = referee.chosen.find(({ seq }) => seq === event.seq);
    const last = lines.at(-1);
    if (chosen === undefined || last === undefined) continue;
    lines[lines.length - 1] = { ...last, words: (who, s) => `${last.words(who, s)} ${json(chosen.value)} is chosen.` };
  }

  const values = [...referee.chosenValues];
  const decided = longer.exchanges.find(({ output }) => output.decide && output.decide.value !== values[0])?.output
    .decide;
  const harm =
    values.length === 1 && decided
      ? `The program decided ${json(decided.value)}, but the chosen value is ${json(values[0])}.`
      : `Two values are chosen: ${listed(values.map(json))}.`;
  if (lines.length === 0) return [harm];
  const sentences = lines.map(({ seats, words }) => `  ${words(listed(seats.map(name)), seats.length > 1 ? '' : 's')}`);
  if (!isSequel) return ['In another game, the same mistake does harm:', ...sentences, harm];
  const early = failed.referee.chosen.slice(0, 1).map(({ value }) => `  ${json(value)} is already chosen.`);
  return ['The game can go on like this:', ...early, ...sentences, harm];
}
