/** The glossary's definitions, which lessons cite. Each call reads the current language. */
import { COMMIT_DEFINITIONS, DEFINITIONS, type Definition } from '#shared/learning/lessons/lesson.ts';
import { messageFor } from './by-id.ts';

export function isDefinition(cites: string): cites is Definition {
  return [...DEFINITIONS, ...COMMIT_DEFINITIONS].some((one) => one === cites);
}

export const definitionName = (definition: Definition): string => messageFor(`def_${definition}`);

export const definitionWords = (definition: Definition): string => messageFor(`def_${definition}_means`);
