/** This browser's places in classes, as a student. */
import { credentialsIn } from './credentials.ts';

export const classCredentials = credentialsIn('class');
