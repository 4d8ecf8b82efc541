/** Plain JavaScript that any Node can read. */

/**
 * Returns an error message if this Node version is unsupported, otherwise null.
 * @param {string} version
 * @returns {string | null}
 */
export function nodeTrouble(version) {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  const hasNodeApi10 = (major === 22 && minor >= 14) || (major === 23 && minor >= 6) || major > 23;
  // Node 20 gets an older driver, which doesn't use Node-API.
  if (hasNodeApi10 || (major === 20 && minor >= 19)) return null;
  const reason = major >= 22 ? ' That version lacks Node-API 10, which the SQLite driver needs.' : '';
  return `Three Armies requires Node 20.19+, 22.14+ or 23.6+, but found ${version}.${reason} Install a supported version from https://nodejs.org`;
}
