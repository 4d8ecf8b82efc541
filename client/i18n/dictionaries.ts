/** The version of all sentences. At build time, tools/dictionaries.ts writes it here and into their file names. */
export const VERSION = '';
