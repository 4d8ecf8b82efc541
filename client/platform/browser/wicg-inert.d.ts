/** The polyfill has no types, and exports nothing. */
export {};
