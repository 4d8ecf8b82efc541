/**
 * Copies from a game what a lasting link may publish. It goes by allow-list, because an imported record may hold anything
 * anywhere: a field must be listed here, and text must be one of the game's own words. Every event keeps its seq.
 */
import { randomStreamOf, sha256 } from '#shared/engine/game/chance.ts';
import { HELP_LEVELS, type GameHeader, type BaseHeader } from '#shared/engine/game/header.ts';
import type { Protocol } from '#shared/engine/game/protocol.ts';
import { isObject, type JsonObject } from '#shared/engine/game/record-validation.ts';
import type { RecordEvent, SessionRecord } from '#shared/engine/game/record.ts';
import { acceptorsOf, proposersOf } from '#shared/engine/game/seats.ts';
import type { SideLine } from '#shared/engine/replay/side-line.ts';
import { findItem } from '#shared/learning/course/course.ts';

interface GameWithLines {
  readonly played: SessionRecord;
  readonly lines: readonly SideLine[];
}

/** Returns undefined for a value that is left out. */
type Copy = (value: unknown) => unknown;
type Fields = Readonly<Record<string, Copy>>;

const number: Copy = (value) => (typeof value === 'number' ? value : undefined);
const flag: Copy = (value) => (typeof value === 'boolean' ? value : undefined);
const seat: Copy = (value) => (typeof value === 'string' && /^[AP]\d$/.test(value) ? value : undefined);
const night = oneOf('first', 'road', 'storm', 'raids', 'turncoat');

function oneOf(...words: readonly unknown[]): Copy {
  return (value) => (words.includes(value) ? value : undefined);
}

function list(copy: Copy): Copy {
  return (value) => (Array.isArray(value) ? value.map(copy) : undefined);
}

function object(fields: Fields): Copy {
  return (value) => (isObject(value) ? pick(value, fields) : undefined);
}

function pick(source: object, fields: Fields): JsonObject {
  const copies = Object.entries(source).flatMap(([name, value]): [string, unknown][] =>
    Object.hasOwn(fields, name) ? [[name, value === null ? null : fields[name]?.(value)]] : [],
  );
  return Object.fromEntries(copies.filter(([, value]) => value !== undefined));
}

/** Returns a function that renames texts, numbering the distinct ones in order of first appearance. */
function renamer(nameOf: (count: number, text: string) => string): Copy {
  const names = new Map<string, string>();
  return (text) => {
    if (typeof text !== 'string') return undefined;
    if (!names.has(text)) names.set(text, nameOf(names.size + 1, text));
    return names.get(text);
  };
}

/** On the march, a letter's id says which fort it concerns, and whether the vanguard wrote it. */
const FORT_PREFIX = /^\d\d?\.(vanguard\.)?/;
/** A time of day, or a textbook's value such as X or 42. Another program's values may be any text. */
const PLAIN_VALUE = /^(\d\d?:\d\d|[a-z]?\d{0,3})$/i;

function eventFields({ record }: Protocol, value: Copy): ReadonlyMap<string, Fields> {
  const id = renamer((count, text) => `${FORT_PREFIX.exec(text)?.[0] ?? ''}L${count}`);
  const vote = { promised: number, accepted: object({ n: number, value }) };
  const route = { from: seat, to: seat, kind: oneOf(...record.letterKinds), n: number };
  const say = oneOf('mine', 'help', 'take', 'unproven');
  const letter = object({ ...route, ...vote, id, re: id, envelope: id, value, fort: number, say });
  const notebook = object({ ...vote, state: oneOf('working', 'prepared', 'committed', 'aborted') });
  const carried = { letter: id, copy: number, byHand: flag };
  const until = object({ ...route, type: oneOf('sent', 'delivered', 'answered') });
  const messenger = { ...carried, due: number, fate: oneOf('arrive', 'capture'), until, byRed: flag };
  const move = { by: seat, fort: number };
  return new Map(
    Object.entries<Fields>({
      sent: { letter },
      answered: { by: seat, re: id, notebook, reply: letter },
      wrote: { by: seat, notebook, world: flag },
      claimed: { ...move, n: number, value, evidence: list(id) },
      ordered: { ...move, army: number, value, standing: flag },
      departed: messenger,
      diverted: messenger,
      delivered: carried,
      captured: { ...carried, byRed: flag },
      crashed: { seat, due: number, byRed: flag },
      recovered: { seat },
      // The account of a game needs to know when a seat changed hands, but not to whom.
      seated: { seat, player: renamer((count) => `p${count}`), bot: flag, program: flag },
      dawn: { ends: number },
      paused: {},
      resumed: {},
      ended: {},
      galloped: move,
      ambushed: move,
      flooded: { seat, until: number },
      turned: { seat },
      council: {},
      suspected: { by: seat, seat, votes: number, needed: number },
      accused: { by: seat, seat },
    }),
  );
}

function headerFields({ format, protocol, armies }: BaseHeader, value: Copy): Fields {
  const wishes = object(Object.fromEntries(proposersOf(armies).map((officer) => [officer, value])));
  const spell = object({ seat, at: number, until: number });
  const span = list(number);
  const network = { walk: span, hiding: span, capture: number, delay: number, copy: number, ownCampAtOnce: flag };
  return {
    format: () => format,
    protocol: () => protocol,
    armies: number,
    acceptRule: oneOf('textbook', 'seed'),
    tent: oneOf('separate', 'shared'),
    letters: oneOf('announcements'),
    level: oneOf(...HELP_LEVELS),
    uncoached: list(seat),
    wishes: (given) => wishes(given) ?? list(wishes)(given),
    ready: list(flag),
    valley: object({ ...network, script: () => [] }),
    battle: flag,
    redLimits: object({ moves: number, ends: number }),
    mission: number,
    campaign: object({ ends: number, catches: number }),
    program: seat,
    scene: object({ officers: list(seat) }),
    fort: object({ number, of: number, night }),
    march: object({ night, forts: number, goals: span, clock: oneOf('brisk', 'relaxed', 'none'), edition: number }),
    raids: list(spell),
    floods: list(spell),
    turncoat: spell,
    // A replay checks only whether these fields are present, so their contents are dropped.
    ambush: object({}),
    lesson: () => '-',
    story: () => '-',
    road: () => '-',
  };
}

/** Works out which armies are ready, because that may depend on the seed, which the link leaves out. */
function readinessIn(protocol: Protocol, header: BaseHeader): object {
  const ready = acceptorsOf(header.armies).map((general) =>
    flag(Reflect.get(protocol.playerHeader(header as GameHeader, general), 'ready')),
  );
  return ready.includes(undefined) ? {} : { ready };
}

/** Whether the id names a part of the course rather than a session. It is kept, because it decides how the game is described. */
const isBuiltIn = ({ outline }: Protocol, id: string): boolean =>
  id === 'sandbox' || findItem(id) !== null || (outline.puzzles ?? []).some((one) => id === `puzzle-${one}`);

export function anonymise(protocol: Protocol, { played, lines }: GameWithLines): GameWithLines {
  const value = renamer((count, text) => (PLAIN_VALUE.test(text) ? text : `v-${count}`));
  const fieldsByType = eventFields(protocol, value);
  const copy = (event: RecordEvent): RecordEvent => {
    const { seq, at, type } = event;
    const fields = fieldsByType.get(type);
    return fields === undefined ? { seq, at, type: 'omitted' } : { seq, at, type, ...pick(event, fields) };
  };
  const { header } = played;
  const events = played.events.map(copy);
  const settings = pick({ ...header, ...readinessIn(protocol, header) }, headerFields(header, value));
  const copies = lines.map(({ from, events: own, corrects, more }) => ({
    from,
    events: own.map(copy),
    ...(corrects && { corrects }),
    ...(more && { more: true as const }),
  }));
  // Saved side lines are keyed by the id, so it must be distinct. An empty board has no events, so its lines are hashed.
  const hash = randomStreamOf('link', JSON.stringify([settings, events.length > 0 ? events : copies]), sha256).id;
  return {
    played: {
      header: { ...settings, id: isBuiltIn(protocol, header.id) ? header.id : `link-${hash}` } as BaseHeader,
      events,
    },
    lines: copies,
  };
}
