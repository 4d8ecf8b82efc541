import { server } from '../../../server/careless.ts';

export const hosted: unknown = server;
