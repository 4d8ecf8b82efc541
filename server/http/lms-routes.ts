/** The addresses that an LMS uses. Until one is registered, they don't exist. Their requests aren't logged, because they carry secrets. */
import express, { Router, type Request, type RequestHandler, type Response } from 'express';
import helmet from 'helmet';
import type { Lms } from '../lms/lms.ts';
import { TOOL_PATH } from '../lms/names.ts';
import { platformsIn } from '../lms/platforms.ts';
import { findInvitation, register } from '../lms/registration.ts';
import { LmsError } from '../lms/requests.ts';
import { readToolKey } from '../lms/tool-key.ts';
import { htmlWithBasePath } from './base-path.ts';
import { CLOSE_SCRIPT, FRAME_PAGES } from './lms-frame-pages.ts';

interface LmsRoutesOptions {
  readonly lms: Lms;
  readonly base: string;
  /** The content security policy of the app's pages, and the HTML of one. */
  readonly policy: Readonly<Record<string, readonly string[]>>;
  readonly html: (request: Request) => Promise<string>;
}

const LOGIN_FIELDS = ['iss', 'client_id', 'login_hint', 'lti_message_hint'];
const LAUNCH_FIELDS = ['state', 'id_token', 'error', 'error_description'];

/** These fields of a request's form or query, as a query. */
function fieldsOf({ body, query }: Request, names: readonly string[]): URLSearchParams {
  const given = (body ?? query) as Readonly<Record<string, unknown>>;
  return new URLSearchParams(
    names.flatMap((name) => (typeof given[name] === 'string' ? [[name, given[name]] as [string, string]] : [])),
  );
}

export function lmsRoutes({ lms, base, policy, html }: LmsRoutesOptions): Router {
  const router = Router();
  const form = express.urlencoded({ limit: '48kb' });
  const ifRegistered: RequestHandler = async (_request, _response, next) => {
    next((await platformsIn(lms.store)).length > 0 ? undefined : 'router');
  };
  const framable = helmet.contentSecurityPolicy({
    useDefaults: false,
    directives: { ...policy, frameAncestors: null },
  });
  const show = (response: Response, page: string): void =>
    void response.set('Cache-Control', 'no-store').type('html').send(page);
  const showInFrame = (response: Response, page: string): void => {
    response.removeHeader('X-Frame-Options');
    show(response, htmlWithBasePath(base, page));
  };

  router.get(TOOL_PATH.keys, ifRegistered, async (_request, response) => {
    const keys = await Promise.all((await platformsIn(lms.store)).map(({ id }) => readToolKey(lms.store, id)));
    response.set('Cache-Control', 'no-cache').json({ keys: keys.map(({ publicJwk }) => publicJwk) });
  });

  // A frame may have no storage, and the app's pages can't be framed. So it only offers a window, which runs the whole login.
  const login: RequestHandler = (request, response) => {
    const launch = `${base}${TOOL_PATH.launch}?${fieldsOf(request, LOGIN_FIELDS).toString()}`;
    if (request.get('Sec-Fetch-Dest') === 'document') response.redirect(303, launch);
    else showInFrame(response, FRAME_PAGES.open(launch));
  };
  router.route(TOOL_PATH.login).all(ifRegistered, framable).get(login).post(form, login);

  router
    .route(TOOL_PATH.launch)
    .all(ifRegistered)
    .get(async (request, response) => show(response, await html(request)))
    // Only the tab can prove the state, so it is handed what was posted. An ID token is too long for a redirect's header.
    .post(form, async (request, response) => {
      const posted = encodeURIComponent(fieldsOf(request, LAUNCH_FIELDS).toString());
      show(response, (await html(request)).replace('<html', `<html data-launch="${posted}"`));
    });

  router.get(`${TOOL_PATH.register}/close.js`, ifRegistered, (_request, response) => {
    response.type('js').send(CLOSE_SCRIPT);
  });
  router.get(`${TOOL_PATH.register}/:secret`, framable, async (request, response) => {
    const invitation = await findInvitation(lms, String(request.params['secret']));
    if (invitation === null) return showInFrame(response.status(404), FRAME_PAGES.uninvited());
    const query = fieldsOf(request, ['openid_configuration', 'registration_token']);
    const configuration = query.get('openid_configuration');
    // A person or a mail scanner has opened the address, which mustn't use it up.
    if (configuration === null || request.method === 'HEAD') return showInFrame(response, FRAME_PAGES.invited());
    try {
      await register(lms, invitation, configuration, encodeURI(query.get('registration_token') ?? ''));
      showInFrame(response, FRAME_PAGES.registered());
    } catch (error) {
      if (!(error instanceof LmsError)) throw error;
      lms.log.warn({ platform: invitation.id, reason: error.message }, 'an LMS could not be registered');
      showInFrame(response.status(400), FRAME_PAGES.failed(error.message));
    }
  });

  return router;
}
