/** One of a stage's senders, connected to a server and entered into their class or room. */
import { newToken } from '#server/system/random-ids.ts';
import type { Sender, Stage } from './class-stages.ts';
import { STAND_INS } from './extreme-requests.ts';
import { LivePlayer } from './live-player.ts';

export type Reply = { readonly ok: boolean; readonly code?: string; readonly token?: string };

export class ConnectedSender {
  readonly sender: Sender;
  line: LivePlayer;
  /** Each refusal so far, with the request's name. */
  readonly refusals: { readonly name: string; readonly code: string }[] = [];
  readonly #origin: string;

  constructor(origin: string, sender: Sender) {
    this.sender = sender;
    this.line = new LivePlayer(origin, sender.name);
    this.#origin = origin;
  }

  async enter(): Promise<void> {
    const { code, token, isInClass, room } = this.sender;
    if (isInClass) this.line.class = (await this.ask('enterClass', { code, token })).class ?? null;
    if (room !== undefined)
      this.line.room = (await this.ask('enter', { code: room, token, session: null, have: 0 })).room ?? null;
  }

  async ask(name: string, payload: unknown): Promise<Reply> {
    const answer = await (name.startsWith('/') ? this.#post(name, payload) : this.#request(name, payload));
    if (!answer.ok) this.refusals.push({ name, code: answer.code });
    return answer;
  }

  command(name: 'teach' | 'study' | 'act' | 'arrange', command: object): Promise<Reply> {
    return this.ask(name, { id: newToken(), command });
  }

  /** Sends a payload with this sender's values in place of its stand-ins. */
  send(name: string, payload: unknown, { classGame, classRoom, letters }: Stage): Promise<Reply> {
    const own: typeof STAND_INS = {
      code: this.sender.code,
      token: this.sender.token,
      newToken: newToken(),
      id: newToken().slice(0, STAND_INS.id.length),
      game: this.line.room?.game?.session ?? classGame,
      classGame,
      classRoom,
      received: letters[0] ?? STAND_INS.received,
      underWay: letters[1] ?? STAND_INS.underWay,
    };
    let text = JSON.stringify(payload);
    for (const [key, standIn] of Object.entries(STAND_INS)) text = text.replaceAll(standIn, own[key]);
    return this.ask(name, JSON.parse(text));
  }

  /** Signing a browser out makes its rooms reconnect it, and a page then repeats the request. */
  async #request(name: string, payload: unknown): Promise<Reply> {
    try {
      return await this.line.request(name, payload);
    } catch (error) {
      if (!this.line.received.some(({ data }) => data === 'moved')) throw error;
      this.line.close();
      this.line = new LivePlayer(this.#origin, this.sender.name);
      return this.line.request(name, payload);
    }
  }

  async #post(route: string, payload: unknown): Promise<Reply> {
    const headers = { 'Content-Type': 'application/json' };
    return (await fetch(this.#origin + route, { method: 'POST', headers, body: JSON.stringify(payload) })).json();
  }
}
