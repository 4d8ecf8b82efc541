/** This browser's student credentials for classes. */
import { credentialsIn } from './credentials.ts';

export const classCredentials = credentialsIn('class');
