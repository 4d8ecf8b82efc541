/** A capped server with all the senders of a stage connected. Its methods throw if it fails, dies or works for too long. */
import { expect } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { traitsOf } from '#shared/class/meetings/agenda/step-traits.ts';
import { PIN } from './by-name.ts';
import { CappedServer, type Report } from './capped-server.ts';
import type { Sender, Stage } from './class-stages.ts';
import { ConnectedSender, type Reply } from './connected-sender.ts';

/** For one request from all its senders, or for all that follows it. Either usually takes less than a tenth of this. */
const MOST_CPU_MS = 5000;
/** The server has failed, or a rate limit has answered in place of the handler. */
const FAILURES = ['store-down', 'damaged', 'too-fast', 'too-many'];

export class TrialServer {
  readonly #server = new CappedServer();
  #connected: ConnectedSender[] = [];
  /** The stage that the server is at. Null once a request has changed something. */
  #stage: Stage | null = null;
  #report: Report;

  /** Sends a request from each sender in turn, to a server that is exactly at this stage. */
  async send(stage: Stage, name: string, payload: unknown): Promise<readonly Reply[]> {
    if (this.#stage !== stage) await this.#start(stage.senders, stage);
    await this.#check();
    const { writes } = this.#report;
    const replies = await Array.fromAsync(this.#connected, (one) => one.send(name, payload, stage));
    await this.#check();
    if (this.#report.writes > writes && replies.some(({ ok }) => ok)) this.#stage = null;
    return replies;
  }

  /** A stored value may be harmless until it is read. So this also restarts the server, and has everyone carry on. */
  async sendAndCarryOn(stage: Stage, name: string, payload: unknown): Promise<void> {
    const replies = await this.send(stage, name, payload);
    if (this.#stage === stage) return;
    const gradebook = () => this.#sender('co-instructor').ask('gradebook', {});
    const before = await gradebook();
    await this.#check();
    await this.#start(stage.senders);
    if (name !== 'deleteClass') expect(await gradebook()).toEqual({ ...before, ok: true });
    // The request may have opened a room or a class.
    const { code, token } = replies.findLast((reply) => reply.ok && 'token' in reply) ?? {};
    if (token !== undefined)
      await this.#connect({ name: 'newcomer', code, token, isInClass: true, room: code }).enter();
    await Promise.all(this.#connected.filter(({ line }) => line.room?.you.host).map(playGame));
    for (const one of this.#connected.filter(({ sender }) => ['co-instructor', 'newcomer'].includes(sender.name)))
      if (one.line.class?.role === 'instructor') await this.#holdMeeting(one);
    await this.#check();
  }

  kill(): void {
    this.#disconnect();
    this.#server.kill();
  }

  #sender(name: string): ConnectedSender {
    return this.#connected.find(({ sender }) => sender.name === name);
  }

  #connect(sender: Sender): ConnectedSender {
    const one = new ConnectedSender(this.#report.origin, sender);
    this.#connected.push(one);
    return one;
  }

  #disconnect(): void {
    for (const { line } of this.#connected.splice(0)) line.close();
    this.#stage = null;
  }

  /** Without a stage, the server starts again with what it has stored. */
  async #start(senders: readonly Sender[], stage?: Stage): Promise<void> {
    this.#disconnect();
    this.#report = await this.#server.start(stage?.saved);
    expect(this.#report.errors).toEqual([]);
    await Promise.all(senders.map((sender) => this.#connect(sender).enter()));
    // A restart pauses the games.
    await this.#sender('room host').command('act', { type: 'resume' });
    this.#stage = stage ?? null;
  }

  /** Checks all that has happened since the last call. */
  async #check(): Promise<void> {
    const { cpuMs } = this.#report;
    this.#report = await this.#server.report();
    const [logged] = this.#report.errors;
    if (logged !== undefined) throw new Error(`the server logged ${logged}`);
    const refusals = this.#connected.flatMap((one) => one.refusals.splice(0));
    const failure = refusals.find(({ code }) => FAILURES.includes(code));
    if (failure !== undefined) throw new Error(`${failure.name} was refused with ${failure.code}`);
    expect(this.#report.cpuMs - cpuMs, 'CPU time').toBeLessThan(MOST_CPU_MS);
  }

  /** A new student joins and begins the latest homework. The class goes to its games, ends the meeting and is marked. */
  async #holdMeeting(teacher: ConnectedSender): Promise<void> {
    const { code, meeting, agenda, assignments } = teacher.line.class;
    const token = newToken();
    const student = this.#connect({ name: 'latecomer', code, token, isInClass: true });
    await student.ask('attend', { code, name: 'Latecomer', token, newPin: PIN });
    await student.enter();
    await student.ask('beginWorksheet', { code, assignment: assignments.length || 1, token });
    const games = agenda.steps.findIndex((step) => traitsOf(step).games !== null);
    for (const to of [agenda.at, Math.max(games, agenda.at + 1)])
      await teacher.command('teach', { type: 'go', from: agenda.at, to });
    await teacher.command('teach', { type: 'next-meeting', from: meeting });
    await teacher.ask('marks', { scope: { meeting } });
    await teacher.ask('material', { part: 0 });
    for (const name of ['gradebook', 'records', 'unclear']) await teacher.ask(name, {});
    await student.ask('ownTerm', {});
  }
}

async function playGame(host: ConnectedSender): Promise<void> {
  for (const type of ['fill', 'start']) await host.command('arrange', { type });
  for (const type of ['resume', 'end']) await host.command('act', { type });
  await host.ask('record', {});
  // Entering waits for the verdict.
  await host.enter();
}
