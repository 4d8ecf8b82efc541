/** Finds script lines that their seat cannot do, such as an answer by an officer. */
import type { CueAction, SeatScript } from '../../play/script.ts';
import { isAcceptor, type Seat } from '../../../game/seats.ts';
import { RULES } from '../../rules.ts';
import type { LessonFault } from './fault.ts';
import { momentFaults, seatFaults, wayFaults } from './letter-faults.ts';

export function scriptFaults(
  seat: Seat,
  script: SeatScript,
  armies: number | null,
  sound: (path: string) => boolean,
): readonly LessonFault[] {
  const path = `stage.${seat}`;
  const faults: LessonFault[] = [...seatFaults(seat, path, armies)];
  const foreign = (field: string, what: string) => {
    faults.push({ path: `${path}.${field}`, code: 'not-its-part', params: { seat, what } });
  };
  const { temper, breaks } = script;
  if (sound(`${path}.temper`) && temper !== undefined && !isTemperOf(seat, temper)) foreign('temper', temper);
  // With more than two armies, each of the others would confirm every confirmation.
  if (sound(`${path}.temper`) && temper === 'echo' && armies !== null && armies !== 2) {
    faults.push({ path: `${path}.temper`, code: 'echo-armies', params: { armies } });
  }
  if (sound(`${path}.breaks`) && breaks !== undefined && !isRuleOf(seat, breaks)) foreign('breaks', breaks);
  for (const field of ['patience', 'used'] as const) {
    if (script[field] !== undefined && isAcceptor(seat)) foreign(field, field);
  }
  const cues = sound(`${path}.cues`) ? (script.cues ?? []) : [];
  for (const [i, cue] of cues.entries()) {
    const at = `${path}.cues.${i}`;
    if (cue.when !== null) faults.push(...momentFaults(cue.when, `${at}.when`, armies));
    if (isActionOf(seat, cue.do)) faults.push(...actionFaults(seat, cue.do, `${at}.do`, armies));
    else foreign(`cues.${i}.do`, cue.do.type);
  }
  return faults;
}

function isTemperOf(seat: Seat, temper: NonNullable<SeatScript['temper']>): boolean {
  return (temper === 'notebook') === isAcceptor(seat);
}

function isRuleOf(seat: Seat, rule: NonNullable<SeatScript['breaks']>): boolean {
  const by = RULES.find(({ id }) => id === rule)?.by;
  return by === 'anyone' || (by === 'general') === isAcceptor(seat);
}

function isActionOf(seat: Seat, { type }: CueAction): boolean {
  switch (type) {
    case 'prepare':
    case 'accept':
    case 'claim':
      return !isAcceptor(seat);
    case 'answer':
    case 'write':
      return isAcceptor(seat);
    case 'announce':
    case 'order':
      return true;
  }
}

function actionFaults(seat: Seat, action: CueAction, path: string, armies: number | null): readonly LessonFault[] {
  switch (action.type) {
    case 'prepare':
    case 'accept':
    case 'announce':
      return addresseeFaults(action.to, `${path}.to`, armies);
    case 'answer':
      return answerFaults(seat, action, path, armies);
    case 'claim':
    case 'write':
    case 'order':
      return [];
  }
}

function addresseeFaults(to: readonly Seat[], path: string, armies: number | null): readonly LessonFault[] {
  if (to.length === 0 || new Set(to).size < to.length) return [{ path, code: 'bad-addressees', params: {} }];
  return to.flatMap((addressee, i) => seatFaults(addressee, `${path}.${i}`, armies));
}

function answerFaults(
  seat: Seat,
  { letter, reply }: Extract<CueAction, { type: 'answer' }>,
  path: string,
  armies: number | null,
): readonly LessonFault[] {
  const faults = [...wayFaults(letter, `${path}.letter`, armies)];
  const { kind } = letter;
  if (letter.to !== undefined && letter.to !== seat) {
    faults.push({ path: `${path}.letter.to`, code: 'not-its-part', params: { seat, what: letter.to } });
  }
  if (reply === null || reply.kind === 'reject') return faults;
  // This reply fits only one kind of request, so the script must name that kind.
  if (kind === undefined) return [...faults, { path: `${path}.letter.kind`, code: 'missing', params: {} }];
  if (kind === (reply.kind === 'promise' ? 'prepare' : 'accept')) return faults;
  return [...faults, { path: `${path}.reply`, code: 'reply-unfit', params: { kind: reply.kind, answers: kind } }];
}
