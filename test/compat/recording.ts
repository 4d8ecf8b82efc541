/** What the scenario's parts and the tests share: the recorder's interface, scripted clients and room settings. */
import { randomUUID } from 'node:crypto';
import type { WorksheetView } from '#shared/class/homework/worksheets.ts';
import type { DashboardView, StudentView } from '#shared/wire/class-view.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import { PIN } from '../support/by-name.ts';
import type { Driver } from './driver.ts';
import { kindOf, type Action, type Step } from './transcript.ts';

/** The fields of answers that later requests need. */
export interface Reply {
  readonly code: string;
  readonly token: string;
  readonly text: string;
  readonly link: string;
  readonly links: readonly { readonly record: string; readonly link: string }[];
  readonly room: RoomView;
  readonly class: DashboardView & Pick<StudentView, 'quiz'>;
  readonly worksheet: WorksheetView;
  readonly digest: string;
  readonly material: object;
  readonly url: string;
  readonly flow: string;
  readonly response: string;
  readonly proof: string;
  readonly classes: readonly { readonly token: string }[];
  readonly accounts: readonly { readonly person: string }[];
}

interface Proposal {
  readonly n: number;
  readonly value: string;
}

/** The fields of a player's events that later moves need. Each type of event has only some of them. */
export interface SeenEvent {
  readonly type: string;
  readonly re: string;
  readonly letter: Proposal & {
    readonly id: string;
    readonly kind: string;
    readonly from: string;
    readonly accepted?: Proposal | null;
  };
  readonly notebook: { readonly promised: number; readonly accepted: Proposal | null };
}

/** The exchange between scripted clients and a server. */
export interface Conversation {
  /** Throws unless the request succeeds, or is refused with exactly the code `refusal`. */
  readonly perform: (action: Action, refusal?: string) => Promise<Reply>;
  /** The id of the latest letter that appeared in this client's log. */
  readonly lastLetter: (who: string) => string;
  /** The events of this type in the client's log of their latest game. */
  readonly seen: (who: string, type: string) => readonly SeenEvent[];
}

export interface Recording extends Conversation {
  /** The release's room settings for a built-in lesson. They include its scene, so a transcript outlives a rewrite. */
  readonly lessonSettings: (id: string) => object;
  /** The move ids of the release's shortest solution to a puzzle. */
  readonly solution: (puzzle: string) => readonly string[];
  /** The id of the right option of a generated question on Paxos, as the release's simulated students work it out. */
  readonly rightOption: (question: object) => string | undefined;
}

export const VALLEY = {
  walk: [500, 500],
  capture: 0,
  delay: 0,
  hiding: [0, 0],
  copy: 0,
  ownCampAtOnce: false,
  script: [],
};

/** Bots think for longer than any game lasts, so the transcripts do not depend on their strategy. */
export const SETTINGS = {
  armies: 2,
  acceptRule: 'textbook',
  tent: 'separate',
  level: 'coached',
  valley: VALLEY,
  wishes: ['06:00', '07:00'],
  pace: [60_000, 60_000],
  dawn: 1000,
};

export const PROMISE = { entry: { promised: 1 }, reply: { kind: 'promise', accepted: null } };
export const ACCEPTED = { entry: { promised: 1, accepted: { n: 1, value: '06:00' } }, reply: { kind: 'accepted' } };

export const tokenOf = (who: string): string => who.padEnd(32, '-');

function latestLog(steps: readonly Step[], who: string): readonly SeenEvent[] {
  const frames = steps.flatMap((step) => {
    const answered = step.who === who ? (step.answer as { log?: object } | undefined)?.log : null;
    return [answered ?? [], ...(step.frames?.[who]?.['log'] ?? [])].flat();
  }) as { session: string; events: SeenEvent[] }[];
  return frames.filter(({ session }) => session === frames.at(-1)?.session).flatMap(({ events }) => events);
}

/** Each step is added to `steps`. */
export function conversationWith(driver: Driver, steps: Step[] = []): Conversation {
  return {
    lastLetter: (who) => {
      const logs = steps.map((step) => [step.who === who && step.answer, step.frames?.[who]]);
      return [...JSON.stringify(logs).matchAll(/"letter":(?:\{"id":)?"([\w.]+)"/g)].at(-1)?.[1] ?? '';
    },
    seen: (who, type) => latestLog(steps, who).filter((event) => event.type === type),
    perform: async (action, refusal) => {
      const step = await driver.perform(action);
      steps.push(step);
      const answer = (step.answer ?? {}) as Reply & { readonly ok?: boolean };
      if ((answer.ok === false ? answer.code : undefined) === refusal) return answer;
      throw new Error(`Unexpected answer to "${kindOf(action)}" in step ${steps.length}: ${JSON.stringify(answer)}`);
    },
  };
}

function clientOf({ perform, lastLetter, seen }: Conversation, who: string) {
  const send = (request: string, payload?: unknown, refusal?: string) => perform({ who, request, payload }, refusal);
  const commandOf =
    (request: string) =>
    (type: string, fields: object = {}, refusal?: string) =>
      send(request, { id: randomUUID(), command: { type, ...fields } }, refusal);
  const act = commandOf('act');
  const token = tokenOf(who);
  return {
    who,
    token,
    send,
    act,
    arrange: commandOf('arrange'),
    teach: commandOf('teach'),
    study: commandOf('study'),
    wait: (milliseconds = 500) => send('wait', milliseconds),
    enter: (code: string, own = token) => send('enter', { code, token: own, session: null, have: 0 }),
    answer: (fields: object) => act('answer', { re: lastLetter(who), ...fields }),
    lastLetter: () => lastLetter(who),
    seen: (type: string) => seen(who, type),
    /** The last few letters to arrive. */
    received: (count: number) =>
      seen(who, 'delivered')
        .slice(-count)
        .map(({ letter }) => letter),
  };
}

export type Client = ReturnType<typeof clientOf>;

/** Joins a class under a new name. */
export const attend = ({ send, token }: Client, code: string, name: string, fields: object = {}, refusal?: string) =>
  send('attend', { code, token, name, newPin: PIN, ...fields }, refusal);

/** Signs another browser in as the student who has joined under this name. */
export const comeBack = ({ send, token }: Client, code: string, name: string, refusal?: string) =>
  send('attend', { code, token, name, pin: PIN }, refusal);

export const signInByLink = (
  { send, token }: Client,
  code: string,
  secret: string,
  fields: object = {},
  refusal?: string,
) => send('signIn', { code, token, by: { kind: 'link', secret }, ...fields }, refusal);

export function clientsOf<Name extends string>(conversation: Conversation, ...names: Name[]) {
  const clients = names.map((name) => [name, clientOf(conversation, name)]);
  return Object.fromEntries(clients) as Record<Name, Client>;
}
