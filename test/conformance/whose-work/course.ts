/** A course in the stand-in LMS, which has registered the term's server. */
import { once } from 'node:events';
import express from 'express';
import { TOOL_PATH } from '#server/lms/names.ts';
import { storeRegistration } from '#server/lms/platforms.ts';
import { readToolKey } from '#server/lms/tool-key.ts';
import { person, StandInLms } from '../../support/stand-in-lms.ts';
import { accepted } from '../../support/term-class.ts';
import type { ClassServer } from './class-server.ts';
import { COURSE, emailOf } from './material.ts';

export const TEACHER = 'Tove';

export async function openCourse(server: ClassServer) {
  const lms = await new StandInLms(() => server.now).start();
  const { origin, clientId } = lms;
  const students = COURSE.map((name) => [name, person(name, '', { email: emailOf(name) })]);
  lms.people = { ...Object.fromEntries(students), [TEACHER]: person(TEACHER, '', { role: 'teacher' }) };

  // The term's server has no HTTP, but the LMS has to fetch its key.
  const keys = express()
    .get(TOOL_PATH.keys, async (_, response) =>
      response.json({ keys: [(await readToolKey(server.store, 'LMS')).publicJwk] }),
    )
    .listen(0, '127.0.0.1');
  await once(keys, 'listening');
  const site = `http://127.0.0.1:${keys.address().port}`;
  lms.tool = { jwks_uri: site + TOOL_PATH.keys };
  const urls = { authUrl: `${origin}/auth`, keysUrl: `${origin}/certs`, tokenUrl: `${origin}/token` };
  const terms = { id: 'LMS', origins: [origin], site, issuer: origin, clientId, deployments: [] };
  await storeRegistration(server.store, { ...terms, ...urls, audience: urls.tokenUrl });

  return {
    lms,
    /** Returns the launch's proof. */
    async launch(name: string): Promise<string> {
      const line = server.connect();
      const { url, flow } = accepted(await line.ask('beginLaunch', { issuer: origin, clientId, loginHint: name }));
      const { state, nonce } = Object.fromEntries(new URL(url).searchParams);
      return accepted(await line.ask('finishLaunch', { flow, state, idToken: await lms.idToken(name, nonce) })).proof;
    },
    close(): void {
      lms.close();
      keys.close().closeAllConnections();
    },
  };
}

export type Course = Awaited<ReturnType<typeof openCourse>>;
