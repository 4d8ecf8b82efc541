/** Sends the instructor's requests (not commands), and stores the last request's refusal. */
import type { Refused } from '../../shared/wire/refusal.ts';
import type { RequestName, Requests } from '../../shared/wire/schemas.ts';
import type { ClassModel } from '../class/class-model.svelte.ts';
import type { Offline } from '../net/response.ts';

export class DashboardRequests {
  refusal = $state.raw<Refused | Offline | null>(null);
  readonly #model: Pick<ClassModel, 'request'>;

  constructor(model: Pick<ClassModel, 'request'>) {
    this.#model = model;
  }

  /** Resolves to true if the request succeeded. */
  async ask<Name extends RequestName>(name: Name, request: Requests[Name]): Promise<boolean> {
    this.refusal = null;
    const reply = await this.#model.request(name, request);
    if (!reply.ok) this.refusal = reply;
    return reply.ok;
  }
}
