/** Registers the TypeScript loader when running from source. The build replaces this file with the thread's code. */
import { register } from 'tsx/esm/api';

register();
await import('./sqlite-thread.ts');
