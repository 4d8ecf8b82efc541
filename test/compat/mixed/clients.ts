/**
 * What each release's clients send, taken from its page, `examples/bot.ts` and `play`. They use none of today's rules,
 * and play only one instance of Paxos. Never teach them anything new to make a test pass.
 */
import type { InProcessServer, Line } from '../../../bench/support/in-process-server.ts';
import { newToken } from '../../../server/system/random-ids.ts';
import type { StudentView } from '../../../shared/wire/class-view.ts';
import type { RoomView } from '../../../shared/wire/room-view.ts';
import type { RequestName, Requests } from '../../../shared/wire/schemas.ts';
import type { Answer, LogFrame } from '../../../shared/wire/wire.ts';

/** `wire` and `bot`: the versions that its page and its sample bot announce. `leads`: its dashboard's way to move on. */
export const RELEASES = [
  { name: '0.1.0', wire: 1, bot: 1, hasPlay: false, leads: 'by hand' },
  { name: '0.2.0', wire: 1, bot: 1, hasPlay: false, leads: 'step' },
  { name: '0.3.0', wire: 3, bot: 2, hasPlay: true, leads: 'step' },
  { name: '0.4.0', wire: 4, bot: 2, hasPlay: true, leads: 'go' },
  { name: '0.5.0', wire: 7, bot: 2, hasPlay: true, leads: 'go' },
  { name: '0.6.0', wire: 8, bot: 2, hasPlay: true, leads: 'go' },
  { name: '0.7.0', wire: 9, bot: 2, hasPlay: true, leads: 'go' },
  { name: '0.8.0', wire: 10, bot: 2, hasPlay: true, leads: 'go' },
  { name: '0.9.0', wire: 11, bot: 2, hasPlay: true, leads: 'go' },
] as const;

interface Letter {
  readonly id: string;
  readonly kind: string;
  readonly n: number;
  readonly value: string;
}

export class Client {
  readonly token = newToken();
  readonly version: number;
  readonly line: Line;
  room: RoomView | null = null;
  /** As in `enter old-version`. */
  readonly refusals: string[] = [];
  /** The games in which the server has taken a move from it. */
  readonly played = new Set<string>();
  #session: string | null = null;
  #letters: Letter[] = [];
  #notebook: { promised: number; accepted: object | null } = { promised: 0, accepted: null };

  constructor(server: InProcessServer, version: number, query = {}) {
    this.version = version;
    this.line = server.connect(version, query);
    this.line.on('room', (room) => (this.room = room));
    this.line.on('log', (log) => this.#take(log));
  }

  async ask<Name extends RequestName>(name: Name, request: object): Promise<Answer<Name>> {
    const answer = await this.line.ask(name, request as Requests[Name]);
    if (!answer.ok) this.refusals.push(`${name} ${answer.code}`);
    return answer;
  }

  command<Name extends 'act' | 'arrange' | 'teach' | 'study'>(name: Name, command: object): Promise<Answer<Name>> {
    return this.ask(name, { id: newToken(), command });
  }

  async enter(code: string, token = this.token): Promise<Answer<'enter'>> {
    const answer = await this.ask('enter', { code, token, session: null, have: 0 });
    if (!answer.ok) return answer;
    this.room = answer.room;
    this.#session = answer.room.game?.session ?? null;
    this.#letters = [];
    this.#notebook = { promised: 0, accepted: null };
    this.#take(answer.log);
    return answer;
  }

  /** As a general it answers every letter, and as an officer it opens one round. */
  async play(code: string): Promise<void> {
    if (this.room?.code !== code || (this.room.game?.session ?? null) !== this.#session) await this.enter(code);
    if (this.room?.phase !== 'playing' || this.room.you.role !== 'player') return;
    const [role, army] = this.room.you.seat ?? '';
    if (role === 'A') for (const letter of this.#letters.splice(0)) await this.#answer(letter);
    else if (!this.played.has(this.#session ?? ''))
      await this.#act({ type: 'prepare', n: Number(army), to: ['A1', 'A2', 'A3'] });
  }

  #answer({ id: re, kind, n, value }: Letter): Promise<void> {
    const { promised, accepted } = this.#notebook;
    const answer = (entry: object, reply: object) => this.#act({ type: 'answer', re, entry, reply });
    if (kind === 'announce') return this.#act({ type: 'order', value });
    if (kind === 'prepare' && n > promised) return answer({ promised: n }, { kind: 'promise', accepted });
    if (kind === 'accept' && n >= promised)
      return answer({ promised: n, accepted: { n, value } }, { kind: 'accepted' });
    return answer({}, { kind: 'reject', promised });
  }

  async #act(command: object): Promise<void> {
    const answer = await this.command('act', command);
    // From version 4, a client knows that it has to wait for its turn.
    if (!answer.ok && answer.code === 'too-soon' && this.version >= 4) this.refusals.pop();
    if (!answer.ok) return;
    this.played.add(this.#session ?? '');
    this.#take(answer.log);
  }

  #take(log: LogFrame | null): void {
    for (const event of log?.events ?? []) {
      const { type, letter, notebook } = event as unknown as { type: string; letter: Letter; notebook: never };
      if (type === 'delivered') this.#letters.push(letter);
      if (type === 'answered') this.#notebook = notebook;
    }
  }
}

/** A student from before the march. It enters the class once, and from then on only follows its view. */
export class OlderStudent extends Client {
  view: StudentView | null = null;

  async attend(code: string, name: string): Promise<this> {
    this.line.on('class', (view) => (this.view = view as StudentView));
    await this.ask('attend', { code, name, token: this.token });
    const entered = await this.ask('enterClass', { code, token: this.token });
    if (entered.ok) this.view = entered.class as StudentView;
    return this;
  }

  async tick(): Promise<void> {
    if (this.view?.place) await this.play(this.view.place.room);
    const quiz = this.view?.quiz;
    if (this.version < 3 || !quiz || quiz.answered >= quiz.size) return;
    const { current } = quiz;
    const pick = current?.answer === null && { question: current.id, option: current.question.options[0]?.id };
    await this.command('study', pick ? { type: 'pick', ...pick } : { type: 'pose' });
  }
}
