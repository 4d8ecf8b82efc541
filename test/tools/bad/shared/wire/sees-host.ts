import { hosted } from '../host/base/sees-server.ts';

export const wired = hosted;
