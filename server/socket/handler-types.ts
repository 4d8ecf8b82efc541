/**
 * Types for the handler table. The compiler checks that each request has a handler, with the right payload and
 * response.
 */
import type { Result } from '../../shared/host/requests/result.ts';
import type { RequestName, Requests } from '../../shared/wire/schemas.ts';
import type { Session } from './session.ts';

/** Commands are decided in arrival order, so their handlers return no promise and await nothing. */
export type Handler<Name extends RequestName> = (
  session: Session,
  payload: Requests[Name],
) => Result<Name> | Promise<Result<Name>>;

export type Handlers = { readonly [Name in RequestName]: Handler<Name> };
