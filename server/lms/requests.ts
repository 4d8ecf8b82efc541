/** Every request to an LMS goes through here: only to the origins that the operator has named, and without following redirects. */
import * as v from 'valibot';
import { tidyText } from '#shared/engine/room/names.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import { isAllowed, type Terms } from './platforms.ts';

export class LmsError extends Error {
  /** `lms-down` may pass by itself. `lms-refused` needs somebody to change a setting. */
  readonly code: 'lms-down' | 'lms-refused';
  /** Null if the failure isn't this request's own answer. */
  readonly status: number | null;

  constructor(code: LmsError['code'], reason: string, status: number | null = null) {
    super(reason);
    this.code = code;
    this.status = status;
  }

  get refusal(): Refused {
    return refused(this.code, { reason: this.message });
  }
}

export interface LmsAnswer {
  readonly text: string;
  /** The address of the next page. */
  readonly next: string | null;
}

export type LmsRequester = (url: string, init?: RequestInit) => Promise<LmsAnswer>;

const LONGEST_REASON = 200;
const PASSING = new Set([408, 429, 502, 503, 504]);

/** `stop` ends the requests that are under way. */
export function requesterFor(terms: Pick<Terms, 'origins'>, timeoutMs: number, stop?: AbortSignal): LmsRequester {
  return async (url, init = {}) => {
    if (!isAllowed(terms, url))
      throw new LmsError(
        'lms-refused',
        `${URL.parse(url)?.origin ?? 'its address'} is not among its registered origins`,
      );
    const headers = new Headers(init.headers);
    // Canvas refuses a request without one.
    headers.set('User-Agent', 'three-armies');
    const signal = AbortSignal.any([AbortSignal.timeout(timeoutMs), ...(stop ? [stop] : [])]);
    const { response, text } = await fetch(url, { ...init, headers, signal, redirect: 'manual' })
      .then(async (answer) => ({ response: answer, text: await answer.text() }))
      .catch((error: Error) => {
        throw new LmsError('lms-down', error.cause instanceof Error ? error.cause.message : error.message);
      });
    if (!response.ok) throw errorOf(response, text);
    const [, next] = /<([^>]+)>[^,]*;\s*rel="?next\b/i.exec(response.headers.get('link') ?? '') ?? [];
    return { text, next: next === undefined ? null : (URL.parse(next, url)?.href ?? next) };
  };
}

/** Moodle gives its reason in the status line, and Canvas throttles with 403. */
function errorOf({ status, statusText }: Response, text: string): LmsError {
  const isPassing = PASSING.has(status) || (status === 403 && /rate limit/i.test(text));
  const reason = tidyText(`${status} ${statusText}`.slice(0, LONGEST_REASON), LONGEST_REASON) ?? String(status);
  return new LmsError(isPassing ? 'lms-down' : 'lms-refused', reason, status);
}

/** It ignores the content type, because Moodle sends a token's JSON as `text/html`. */
export function parseAnswer<Data>(schema: v.GenericSchema<unknown, Data>, { text }: LmsAnswer, what: string): Data {
  const parsed = v.safeParse(v.pipe(v.string(), v.parseJson(), schema), text);
  if (parsed.success) return parsed.output;
  throw new LmsError('lms-refused', `its answer is not ${what}`);
}
