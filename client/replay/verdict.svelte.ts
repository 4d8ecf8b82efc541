/** The verdict on a session, computed in a worker. Null until it arrives. */
import type { Verdict } from '../../shared/game/verdict.ts';
import { judgeInWorker } from '../judge/judge-in-worker.ts';
import type { Session } from './open-session.ts';

const judge = judgeInWorker();

export class VerdictOn {
  verdict = $state.raw<Verdict | null>(null);
  failed = $state(false);

  constructor(session: Session) {
    if (session.kind === 'own') this.verdict = session.verdict;
    else void this.#ask(session.text);
  }

  async #ask(text: string): Promise<void> {
    try {
      const judged = await judge(text);
      if (judged.ok) this.verdict = judged.verdict;
      else this.failed = true;
    } catch {
      this.failed = true;
    }
  }
}
