/** The server's base path, such as "/paxos". Empty at the root. The server writes it into the page. */
export const BASE = document.documentElement.dataset['base'] ?? '';

/** False on a static site, which has only single-player games. */
export const HAS_SERVER = document.documentElement.dataset['server'] !== 'none';
