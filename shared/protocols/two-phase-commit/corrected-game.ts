/** The game as it would have gone without its mistakes (docs/reference/two-phase-commit.md, "The corrected game"). */
import { isRain } from '../../engine/game/events.ts';
import type { Setting } from '../../engine/game/header.ts';
import { letterOf } from '../../engine/game/message-log.ts';
import type { RecordEvent, SessionRecord } from '../../engine/game/record.ts';
import { acceptorsOf, type Seat } from '../../engine/game/seats.ts';
import { withCorrected } from '../../engine/replay/corrected-record.ts';
import { correctGame, type CorrectedGame, type Diagnosis, type Mistake } from '../../engine/replay/diagnosis.ts';
import { seatOfAct, type MoveEvent, type ProtocolAct, type ProtocolEvent } from './events.ts';
import { playerHeader, type GameHeader } from './header.ts';
import { judgeRecord, starsOf } from './judge.ts';
import { isDecision, REPLIES, STATE_OF, type LetterKind, type Notebook, type SentKind } from './letters.ts';
import { OFFICER, type Finding } from './outline.ts';
import { isMove, isPossible, isProtocolEvent } from './record.ts';
import { advance, newReferee, seatIn, type Referee } from './referee.ts';
import { effectOf, findingOn, requiredState, type SeatState } from './rules.ts';

/** Corrects the failure's causes and the move that is `asked` about, and then whatever else would break the game. */
export function correctedGameOf(played: SessionRecord, diagnosis: Diagnosis, asked?: Mistake): CorrectedGame | null {
  const isSound = (record: SessionRecord): boolean => starsOf(judgeRecord(record)).together;
  return correctGame(diagnosis, asked, (moves) => gameWithout(played, moves), isSound);
}

/** The milliseconds between the events that are added, so that a diagram has room for them. */
const PACE = 400;

/** Corrects only these moves, and lets correct players finish the game. */
export function gameWithout({ header, events: played }: SessionRecord, moves: readonly Mistake[]): SessionRecord {
  const past = played.filter(({ type }) => type !== 'ended');
  const { events: repaired, referee } = replayWithRepairs(header, past.filter(isProtocolEvent), moves);
  const events: RecordEvent[] = [...withCorrected(past, isProtocolEvent, repaired)];
  function play(act: ProtocolAct): void {
    const { seq = 0, at = 0 } = events.at(-1) ?? {};
    const event = { seq: seq + 1, at: at + PACE, ...act };
    events.push(event);
    advance(referee, event);
  }
  finish(header as GameHeader, referee, play);
  play({ type: 'ended' });
  return { header, events };
}

/** Replays the events with these mistakes corrected. Another move stays if it is right, or wrong in the same way as before. */
export function replayWithRepairs(
  setting: Setting,
  events: readonly ProtocolEvent[],
  mistakes: readonly Mistake[],
): { readonly events: readonly ProtocolEvent[]; readonly referee: Referee } {
  // The referee reports a rule only once for each seat, so a mistake stands for its repetitions too.
  const named = new Set(mistakes.flatMap((one) => [one, ...one.sequels]).map(({ by, rule }) => `${by} ${rule}`));
  const played = newReferee(setting);
  const referee = newReferee(setting);

  function stands(move: MoveEvent): boolean {
    const before = findingIn(played, move);
    const now = findingIn(referee, move);
    if (now === null) return true;
    return now.rule === before?.rule && now.root === before.root && !named.has(`${seatOfAct(move)} ${now.rule}`);
  }

  const repaired = events.flatMap((event): readonly ProtocolEvent[] => {
    const isKept = !isMove(event) || stands(event);
    const again = isPossible(referee.messages, event) ? (isKept ? [event] : corrected(referee, event)) : [];
    advance(played, event);
    for (const one of again) advance(referee, one);
    return again;
  });
  return { events: repaired, referee };
}

function findingIn(referee: Referee, move: MoveEvent): Finding | null {
  const player = seatIn(referee, seatOfAct(move));
  return findingOn(player, effectOf(player, move), referee.messages.armies);
}

/** The entry of a correct player who sends this kind of letter, or none. One who has been told the decision writes that. */
function entryFor(player: SeatState, sends: LetterKind | null): Notebook {
  const [told] = player.duty.decision === null ? player.held.decisions : [];
  return { state: told === undefined ? requiredState(player, sends) : STATE_OF[told] };
}

/** The first of these kinds of letter that a correct player could send. */
function firstAllowed<K extends LetterKind>(referee: Referee, seat: Seat, kinds: readonly K[]): K | undefined {
  const player = seatIn(referee, seat);
  return kinds.find(
    (sends) => findingOn(player, { ...entryFor(player, sends), sends }, referee.messages.armies) === null,
  );
}

/** The same move with the right notebook entry, or else with the right letter. If there is none, the player waits. */
function corrected(referee: Referee, move: MoveEvent): readonly MoveEvent[] {
  if (isRain(move)) return [];
  const by = seatOfAct(move);
  const player = seatIn(referee, by);
  const write = (notebook: Notebook): readonly MoveEvent[] =>
    notebook.state === player.notebook.state ? [] : [{ type: 'wrote', seq: move.seq, at: move.at, by, notebook }];
  switch (move.type) {
    case 'wrote':
      return write(entryFor(player, null));
    case 'sent': {
      const { letter } = move;
      const kind = firstAllowed(referee, by, [(isDecision(letter.kind) && player.duty.decision) || letter.kind]);
      return kind ? [...write(entryFor(player, kind)), { ...move, letter: { ...letter, kind } }] : [];
    }
    case 'answered': {
      const { reply } = move;
      const request = letterOf(referee.messages, move.re);
      const kind = reply && request && firstAllowed(referee, by, [reply.kind, ...REPLIES[request.kind]]);
      return [{ ...move, notebook: entryFor(player, kind ?? null), reply: reply && kind ? { ...reply, kind } : null }];
    }
  }
}

/** Raided seats come back. The officer collects the missing votes, decides, and tells each general who is undecided. */
function finish(header: GameHeader, referee: Referee, play: (act: ProtocolAct) => void): void {
  const { messages } = referee;
  const officer = seatIn(referee, OFFICER);
  const generals = acceptorsOf(header.armies).map((seat) => seatIn(referee, seat));
  if (generals.every(({ decided }) => decided !== null)) return;

  function send(kind: SentKind, to: Seat): string {
    const id = `side-${messages.letters.size}`;
    play({ type: 'sent', letter: { id, from: OFFICER, to, kind } });
    play({ type: 'delivered', letter: id });
    return id;
  }
  function collectVote(general: SeatState): boolean {
    const { seat, duty } = general;
    const re = send('prepare', seat);
    const isUnready = !duty.promised && playerHeader(header, seat).ready === false;
    const kind = (duty.decision ?? (isUnready ? 'abort' : 'commit')) === 'commit' ? 'yes' : 'no';
    const reply = { id: `${re}-reply`, from: seat, to: OFFICER, kind, re } as const;
    play({ type: 'answered', by: seat, re, notebook: entryFor(general, kind), reply });
    play({ type: 'delivered', letter: reply.id });
    return kind === 'yes';
  }

  for (const seat of referee.seats.keys()) if (messages.down.has(seat)) play({ type: 'recovered', seat });
  const hasYes = (general: SeatState): boolean => officer.held.yes.has(general.seat) || collectVote(general);
  const decision = officer.duty.decision ?? (generals.every(hasYes) ? 'commit' : 'abort');
  const notebook = { state: STATE_OF[decision] };
  if (officer.notebook.state !== notebook.state) play({ type: 'wrote', by: OFFICER, notebook });
  for (const { seat } of generals.filter(({ decided }) => decided === null))
    play({ type: 'answered', by: seat, re: send(decision, seat), notebook, reply: null });
}
