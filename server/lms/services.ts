/** A course's roster and gradebook, through LTI's Names and Roles, and Assignment and Grade services. Failures are `LmsError`s. */
import { randomUUID } from 'node:crypto';
import { SignJWT } from 'jose';
import * as v from 'valibot';
import type { ColumnId } from '#shared/class/base/columns.ts';
import type { Course } from '#shared/class/lms/course.ts';
import type { Score } from '#shared/class/lms/scores.ts';
import type { RosterEntry } from '#shared/class/people/roster/roster.ts';
import { dateOf } from '../system/system-clock.ts';
import type { LmsDeps } from './deps.ts';
import { SCOPE } from './names.ts';
import { entryOf, optionalText, PERSON_FIELDS, roleAmong, subSchema } from './people.ts';
import { platformsIn, type Platform } from './platforms.ts';
import { LmsError, parseAnswer, requesterFor, type LmsAnswer, type LmsRequester } from './requests.ts';
import { readToolKey } from './tool-key.ts';

export interface CourseColumn {
  readonly url: string;
  readonly title: string;
}

const TYPE = {
  members: 'application/vnd.ims.lti-nrps.v2.membershipcontainer+json',
  columns: 'application/vnd.ims.lis.v2.lineitemcontainer+json',
  column: 'application/vnd.ims.lis.v2.lineitem+json',
  score: 'application/vnd.ims.lis.v1.score+json',
  results: 'application/vnd.ims.lis.v2.resultcontainer+json',
};

const userId = v.pipe(v.union([v.string(), v.number()]), v.transform(String), subSchema);
const MEMBERS = v.object({
  members: v.array(
    v.object({
      ...PERSON_FIELDS,
      user_id: userId,
      roles: v.array(v.string()),
      status: v.nullish(v.string(), 'Active'),
      lis_person_sourcedid: optionalText,
    }),
  ),
});
const COLUMN = v.object({ id: v.pipe(v.string(), v.url()), label: optionalText, resourceId: optionalText });
const RESULTS = v.array(
  v.object({ userId, resultScore: v.nullish(v.number(), null), resultMaximum: v.nullish(v.number(), 1) }),
);
const TOKEN = v.object({ access_token: v.pipe(v.string(), v.regex(/^[!-~]+$/)) });

export const FULL_MARKS = 100;
/** More than any course needs. It ends a list whose pages go round in a circle. */
const MAX_PAGES = 200;

/** Moodle's addresses have a query, so the part goes on the path. */
function below(url: string, part: string): URL {
  const address = new URL(url);
  address.pathname = `${address.pathname.replace(/\/$/, '')}/${part}`;
  return address;
}

export class CourseServices {
  readonly #deps: LmsDeps;
  readonly #platform: Platform;
  readonly #course: Course;
  /** It begins each of this class's `resourceId`s, so that a later class in the same course gets columns of its own. */
  readonly #prefix: string;
  readonly #request: LmsRequester;
  /** By scope. */
  readonly #tokens = new Map<string, Promise<string>>();

  /** Null if the course's platform has been removed. */
  static async of(deps: LmsDeps, code: string, course: Course, stop?: AbortSignal): Promise<CourseServices | null> {
    const platform = (await platformsIn(deps.store)).find(({ id }) => id === course.platform);
    return platform ? new CourseServices(deps, platform, code, course, stop) : null;
  }

  constructor(deps: LmsDeps, platform: Platform, code: string, course: Course, stop?: AbortSignal) {
    this.#deps = deps;
    this.#platform = platform;
    this.#course = course;
    this.#prefix = `three-armies-${code}-`;
    this.#request = requesterFor(platform, deps.limits.lmsMs, stop);
  }

  /** The active students, each once. */
  async students(): Promise<readonly (RosterEntry & { readonly lmsId: string })[]> {
    const pages = await this.#pages(this.#course.membersUrl ?? '', SCOPE.members, TYPE.members);
    const entries = pages
      .flatMap((page) => parseAnswer(MEMBERS, page, 'a roster').members)
      .filter(({ status, roles }) => status === 'Active' && roleAmong(roles) === 'student')
      .map((member) => entryOf(this.#platform.id, member.user_id, member, member.lis_person_sourcedid));
    return [...new Map(entries.map((entry) => [entry.lmsId, entry])).values()];
  }

  /** The columns that this class has made. Of two for the same marks, the first is used. */
  async columns(): Promise<ReadonlyMap<ColumnId, CourseColumn>> {
    const pages = await this.#pages(this.#course.columnsUrl ?? '', SCOPE.columns, TYPE.columns);
    const all = pages.flatMap((page) => parseAnswer(v.array(COLUMN), page, 'a list of columns'));
    const own = all.filter(({ resourceId }) => resourceId.startsWith(this.#prefix)).toReversed();
    return new Map(
      own.map(({ id, label, resourceId }) => [resourceId.slice(this.#prefix.length), { url: id, title: label }]),
    );
  }

  /** Asking twice makes two columns, so never retry this without listing them again. */
  async addColumn(column: ColumnId, title: string): Promise<CourseColumn> {
    const body = { label: title, scoreMaximum: FULL_MARKS, resourceId: this.#prefix + column };
    const answer = await this.#call(this.#course.columnsUrl ?? '', SCOPE.columns, TYPE.column, body);
    return { url: parseAnswer(COLUMN, answer, 'a column').id, title };
  }

  async postScore({ url }: CourseColumn, sub: string, score: Score): Promise<void> {
    const progress =
      score === null
        ? { activityProgress: 'Initialized', gradingProgress: 'NotReady' }
        : {
            activityProgress: 'Completed',
            gradingProgress: 'FullyGraded',
            scoreGiven: score,
            scoreMaximum: FULL_MARKS,
          };
    const timestamp = dateOf(this.#deps.wallTime()).toISOString();
    await this.#call(below(url, 'scores').href, SCOPE.scores, TYPE.score, { userId: sub, timestamp, ...progress });
  }

  /** The student's grade as the course has it, out of 100. */
  async result({ url }: CourseColumn, sub: string): Promise<Score> {
    const address = below(url, 'results');
    address.searchParams.set('user_id', sub);
    const pages = await this.#pages(address.href, SCOPE.results, TYPE.results);
    const found = pages.flatMap((page) => parseAnswer(RESULTS, page, 'a result')).find((one) => one.userId === sub);
    if (found === undefined || found.resultScore === null) return null;
    return (FULL_MARKS * found.resultScore) / found.resultMaximum;
  }

  async #pages(first: string, scope: string, type: string): Promise<readonly LmsAnswer[]> {
    const pages: LmsAnswer[] = [];
    for (let url: string | null = first; url !== null; url = pages.at(-1)?.next ?? null) {
      if (pages.length === MAX_PAGES) throw new LmsError('lms-refused', `its list has more than ${MAX_PAGES} pages`);
      pages.push(await this.#call(url, scope, type));
    }
    return pages;
  }

  /** A token is used until it is refused, and the request is then repeated once with a new one. */
  async #call(url: string, scope: string, type: string, body?: object): Promise<LmsAnswer> {
    const attempt = async (): Promise<LmsAnswer> => {
      const token = this.#tokens.getOrInsertComputed(scope, () => this.#newToken(scope));
      try {
        const headers = {
          Authorization: `Bearer ${await token}`,
          ...(body ? { 'Content-Type': type } : { Accept: type }),
        };
        return await this.#request(url, { headers, ...(body && { method: 'POST', body: JSON.stringify(body) }) });
      } catch (error) {
        const isSuspect = !(error instanceof LmsError) || error.status === null || error.status === 401;
        if (isSuspect && this.#tokens.get(scope) === token) this.#tokens.delete(scope);
        throw error;
      }
    };
    return attempt().catch((error: unknown) => {
      if (error instanceof LmsError && error.status === 401) return attempt();
      throw error;
    });
  }

  async #newToken(scope: string): Promise<string> {
    const { clientId, tokenUrl, audience } = this.#platform;
    const { privateKey, publicJwk } = await readToolKey(this.#deps.store, this.#platform.id);
    const now = Math.floor(this.#deps.wallTime() / 1000);
    // The platform's clock may be a little behind.
    const claims = { iss: clientId, sub: clientId, aud: audience, iat: now - 30, exp: now + 240, jti: randomUUID() };
    const body = new URLSearchParams({
      grant_type: 'client_credentials',
      client_assertion_type: 'urn:ietf:params:oauth:client-assertion-type:jwt-bearer',
      client_assertion: await new SignJWT(claims)
        .setProtectedHeader({ alg: 'RS256', typ: 'JWT', kid: publicJwk.kid })
        .sign(privateKey),
      scope,
    });
    // Its status says nothing about the score or the list that the token is for.
    const answer = await this.#request(tokenUrl, { method: 'POST', body }).catch((error: LmsError) => {
      throw new LmsError(error.code, `no access token: ${error.message}`);
    });
    return parseAnswer(TOKEN, answer, 'an access token').access_token;
  }
}
