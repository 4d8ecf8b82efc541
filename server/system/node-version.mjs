/** Plain JavaScript that any Node can read. */

/**
 * Returns an error message if this Node version is unsupported, otherwise null.
 * The database driver crashes on 22.0 to 22.13.
 * @param {string} version
 * @returns {string | null}
 */
export function nodeVersionError(version) {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  if ((major === 20 && minor >= 19) || (major === 22 && minor >= 14) || major > 22) return null;
  return `Three Armies requires Node 20.19+ or 22.14+, but found ${version}. Install a supported version from https://nodejs.org`;
}
