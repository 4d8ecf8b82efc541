/** Lets this process import TypeScript, until `unregister` is called. */
import { register } from 'tsx/esm/api';

export const unregister = register();
