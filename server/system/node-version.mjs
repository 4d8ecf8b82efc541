/** Plain JavaScript that any Node can read. */

/**
 * Returns an error message if this Node version is unsupported, otherwise null.
 * @param {string} version
 * @returns {string | null}
 */
export function nodeVersionError(version) {
  if (Number.parseInt(version, 10) >= 26) return null;
  return `Three Armies requires Node 26 or later, but found ${version}. Install a supported version from https://nodejs.org`;
}
