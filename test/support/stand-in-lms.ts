/** An LTI 1.3 platform on this machine, with the habits of Moodle 5.1. */
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import express from 'express';
import { createLocalJWKSet, exportJWK, jwtVerify, SignJWT } from 'jose';
import { CLAIM, SCOPE } from '#server/lms/names.ts';

interface Column {
  id: string;
  label: string;
  grades: Record<string, { grade: number | null; second: number }>;
  locked: string[];
  scoreMaximum: number;
}

const KEYS = generateKeyPairSync('rsa', { modulusLength: 2048 });
const MEMBERSHIP = 'http://purl.imsglobal.org/vocab/lis/v2/membership';
const PRESENTATION = 'https://purl.imsglobal.org/spec/lti/claim/launch_presentation';
const PAGE_SIZE = 3;

export const person = (given: string, family: string, more = {}) => ({
  given,
  family,
  email: `${given.toLowerCase()}@example.edu`,
  number: '',
  role: 'student' as 'student' | 'teacher' | 'non-editing' | 'guest',
  suspended: false,
  ...more,
});

const escaped = (text) => String(text).replaceAll('&', '&amp;').replaceAll('"', '&quot;');

function postingPage(action: string, fields: object): string {
  const inputs = Object.entries(fields).map(
    ([name, value]) => `<input hidden name="${name}" value="${escaped(value)}">`,
  );
  return `<form method="post" action="${action}">${inputs.join('')}</form><script>document.forms[0].submit()</script>`;
}

export class StandInLms {
  origin = '';
  /** By `sub`. */
  people: Record<string, ReturnType<typeof person>> = {};
  /** Each has `grades` by `sub`, and the `locked` ones. */
  columns: Column[] = [];
  /** What the tool has registered. */
  tool = null;
  /** Every request, as its method and path. */
  readonly requests: string[] = [];
  pageSize = PAGE_SIZE;
  /** Further claims of every launch. */
  claims = {};
  /** Runs before every request, as middleware. */
  interfere = (_request, _response, next) => next();
  readonly clientId = 'client-1';
  readonly #now: () => number;
  readonly #tokens = new Map<string, string>();
  readonly #launches = new Map<string, string>();
  #server;
  #made = 0;

  constructor(now = Date.now) {
    this.#now = now;
  }

  /** Browsers reach it as `localhost`, which is another site than the tool's 127.0.0.1. */
  async start(): Promise<this> {
    const app = express().use(express.urlencoded(), express.json({ type: ['json', '+json'] }));
    app.use((request, response, next) => {
      this.requests.push(`${request.method} ${request.path}`);
      this.interfere(request, response, next);
    });
    this.#addRegistration(app);
    this.#addLaunches(app);
    this.#addServices(app);
    this.#server = app.listen(0, '127.0.0.1');
    await once(this.#server, 'listening');
    this.origin = `http://localhost:${this.#server.address().port}`;
    return this;
  }

  close(): void {
    this.#server.close().closeAllConnections();
  }

  registrationAddress = (invitation: string): string =>
    `${invitation}?openid_configuration=${this.origin}/configuration&registration_token=secret`;

  /** Moodle puts the user's session key into it. */
  get returnUrl(): string {
    return `${this.origin}/mod/lti/return.php?course=2&launch_container=3&instanceid=7&sesskey=Xk29sLq0Zt`;
  }

  expireTokens = (): void => this.#tokens.clear();

  get scoresPosted(): number {
    return this.requests.filter((one) => one.endsWith('/scores')).length;
  }

  /** Each column's grades by given name, under its label. */
  gradebook(): object {
    const named = (grades) =>
      Object.entries(grades).flatMap(([sub, { grade }]) => (grade === null ? [] : [[this.people[sub].given, grade]]));
    return Object.fromEntries(this.columns.map(({ label, grades }) => [label, Object.fromEntries(named(grades))]));
  }

  idToken(sub: string, nonce: string, changes = {}, key = KEYS.privateKey): Promise<string> {
    const { given, family, email, number, role } = this.people[sub];
    const iat = Math.floor(this.#now() / 1000);
    const roles = { student: ['Learner'], teacher: ['Instructor'], 'non-editing': ['Instructor'], guest: [] }[role];
    const claims = {
      iss: this.origin,
      aud: this.clientId,
      sub,
      nonce,
      iat,
      exp: iat + 60,
      name: `${given} ${family}`,
      given_name: given,
      family_name: family,
      email,
      [CLAIM.person]: { person_sourcedid: number },
      [CLAIM.messageType]: 'LtiResourceLinkRequest',
      [CLAIM.version]: '1.3.0',
      [CLAIM.deployment]: '1',
      [CLAIM.roles]: roles.map((one) => `${MEMBERSHIP}#${one}`),
      [CLAIM.context]: { id: '2', label: 'DS', title: 'Distributed Systems' },
      [CLAIM.link]: { id: '7', title: 'Three Armies' },
      [CLAIM.platform]: { product_family_code: 'moodle' },
      [PRESENTATION]: { return_url: this.returnUrl },
      [CLAIM.members]: { context_memberships_url: `${this.origin}/members` },
      [CLAIM.grades]: { lineitems: `${this.origin}/lineitems?type_id=1` },
      ...this.claims,
      ...changes,
    };
    return new SignJWT(claims).setProtectedHeader({ alg: 'RS256', kid: 'lms' }).sign(key);
  }

  #addRegistration(app): void {
    app.get('/configuration', (_, response) =>
      response.json({
        issuer: this.origin,
        authorization_endpoint: `${this.origin}/auth`,
        token_endpoint: `${this.origin}/token`,
        jwks_uri: `${this.origin}/certs`,
        registration_endpoint: `${this.origin}/registration`,
      }),
    );
    app.post('/registration', (request, response) => {
      if (request.get('Authorization') !== 'Bearer secret') return response.sendStatus(401);
      this.tool = request.body;
      return response.json({ client_id: this.clientId, [CLAIM.tool]: { deployment_id: '1' } });
    });
    app.get('/certs', async (_, response) =>
      response.json({ keys: [{ ...(await exportJWK(KEYS.publicKey)), kid: 'lms' }] }),
    );
  }

  /** `/course?as=SUB` is the course's page, with the tool in a frame. Each visit allows one launch. */
  #addLaunches(app): void {
    app.get('/course', ({ query }, response) =>
      response.send(
        `<title>Course</title><link rel="icon" href="data:,"><iframe title="Tool" width="100%" height="500" src="/launch?as=${query.as}"></iframe>`,
      ),
    );
    // An activity's own address leads through the login to its course's page.
    app.get('/mod/lti/view.php', (_, response) =>
      response.send(
        '<link rel="icon" href="data:,"><form action="/course"><input name="as" aria-label="Username"><button>Log in</button></form>',
      ),
    );
    app.get('/launch', ({ query }, response) => {
      const hint = JSON.stringify({ launchid: randomUUID() });
      this.#launches.set(hint, query.as);
      const login = { iss: this.origin, client_id: this.clientId, login_hint: query.as, lti_message_hint: hint };
      response.send(postingPage(this.tool.initiate_login_uri, login));
    });
    app.get('/auth', async ({ query }, response) => {
      const { redirect_uri: to, lti_message_hint: hint, login_hint: sub, state, nonce } = query;
      if (!this.tool.redirect_uris.includes(to)) return response.sendStatus(400);
      const isValid = this.#launches.get(hint) === sub;
      this.#launches.delete(hint);
      const answer = isValid ? { id_token: await this.idToken(sub, nonce) } : { error: 'invalid_request' };
      return response.send(`<link rel="icon" href="data:,">${postingPage(to, { ...answer, state })}`);
    });
  }

  #addServices(app): void {
    app.post('/token', async ({ body }, response) => {
      const keys = createLocalJWKSet(await (await fetch(this.tool.jwks_uri)).json());
      const checks = { issuer: this.clientId, subject: this.clientId, audience: `${this.origin}/token` };
      await jwtVerify(body.client_assertion, keys, { ...checks, currentDate: new Date(this.#now()) });
      const token = randomUUID();
      this.#tokens.set(`Bearer ${token}`, body.scope);
      response.type('html').send(JSON.stringify({ access_token: token, expires_in: 3600 }));
    });
    const needs = (scope) => (request, response, next) =>
      this.#tokens.get(request.get('Authorization'))?.split(' ').includes(scope) ? next() : response.sendStatus(401);
    const pageOf = ({ query, path }, response, all) => {
      const from = Number(query.from ?? 0);
      const next = from + this.pageSize;
      if (next < all.length) response.links({ first: this.origin + path, next: `${this.origin}${path}?from=${next}` });
      return all.slice(from, next);
    };
    const described = ({ id, label, resourceId }) => ({
      id: `${this.origin}/lineitems/${id}/lineitem?type_id=1`,
      label,
      resourceId,
    });

    app.get('/members', needs(SCOPE.members), (request, response) => {
      const members = Object.entries(this.people)
        .filter(([, { suspended, role }]) => !suspended && role !== 'guest')
        .map(([sub, { given, family, email, number, role }]) => ({
          user_id: sub,
          status: 'Active',
          roles: [role === 'teacher' ? 'Instructor' : 'Learner'],
          name: `${given} ${family}`,
          given_name: given,
          family_name: family,
          email,
          lis_person_sourcedid: number,
        }));
      response.json({ members: pageOf(request, response, members) });
    });
    app.get('/lineitems', needs(SCOPE.columns), (request, response) =>
      response.json(pageOf(request, response, this.columns.map(described))),
    );
    app.post('/lineitems', needs(SCOPE.columns), ({ body }, response) => {
      this.#made += 1;
      this.columns.push({ ...body, id: String(this.#made), grades: {}, locked: [] });
      response.status(201).json(described(this.columns.at(-1)));
    });
    app.post('/lineitems/:id/lineitem/scores', needs(SCOPE.scores), ({ params, query, body }, response) => {
      const [status, reason] = query.type_id === '1' ? this.#score(params.id, body) : [400, 'No type'];
      response.writeHead(status, reason).end();
    });
    app.get('/lineitems/:id/lineitem/results', needs(SCOPE.results), ({ params, query }, response) => {
      const { grade = null } = this.columns.find(({ id }) => id === params.id).grades[query.user_id] ?? {};
      response.json([
        { userId: Number(query.user_id), resultMaximum: 100, ...(grade !== null && { resultScore: grade }) },
      ]);
    });
  }

  #score(id: string, { userId, scoreGiven, scoreMaximum, gradingProgress, timestamp }): [number, string] {
    const column = this.columns.find((one) => one.id === id);
    const second = Math.floor(Date.parse(timestamp) / 1000);
    if (column === undefined) return [404, 'Not Found'];
    if (this.people[userId]?.role !== 'student') return [400, 'Incorrect score received'];
    if (column.locked.includes(userId)) return [500, 'Internal Server Error'];
    if (second <= column.grades[userId]?.second) return [409, 'Refusing score with an earlier timestamp'];
    const isGraded = gradingProgress === 'FullyGraded' && scoreGiven !== undefined;
    column.grades[userId] = { second, grade: isGraded ? Math.min(100, (100 * scoreGiven) / scoreMaximum) : null };
    return [200, 'OK'];
  }
}
