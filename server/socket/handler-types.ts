/** The one table of all requests: the compiler holds that each is served, with its own payload and its own answer. */
import type { Result } from '../../shared/host/requests/result.ts';
import type { RequestName, Requests } from '../../shared/wire/schemas.ts';
import type { Session } from './session.ts';

/** Commands are decided in the order in which they come: their handlers promise nothing, and wait for nothing. */
export type Handler<Name extends RequestName> = (
  session: Session,
  payload: Requests[Name],
) => Result<Name> | Promise<Result<Name>>;

export type Handlers = { readonly [Name in RequestName]: Handler<Name> };
