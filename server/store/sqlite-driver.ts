/** SQLite's driver is native code, which may be missing, or built for another system or another version of Node. */
import { createRequire } from 'node:module';
import path from 'node:path';
import Database from 'better-sqlite3';

const CAUSES: readonly (readonly [RegExp, string])[] = [
  [/\b(GLIBC|GLIBCXX|CXXABI)_[\d.]+/, 'its binary needs a newer C or C++ library than this system has'],
  [/NODE_MODULE_VERSION|did not self-register/, 'it was built for another version of Node'],
  [/Could not locate the bindings|Cannot find module/, 'it was installed without a binary for this system'],
];

const SPACE_IN_PATH = 'The build can fail in a path with a space, so first install Three Armies in one without.';

/** Why the driver can't be loaded and how to build it, or null if it works. It opens no file, so no folder is at fault. */
export function driverFailure(): string | null {
  try {
    new Database(':memory:').close();
    return null;
  } catch (error) {
    const { message } = error as Error;
    const cause = CAUSES.find(([pattern]) => pattern.test(message))?.[1] ?? 'its binary does not run on this system';
    const folder = path.dirname(createRequire(import.meta.url).resolve('better-sqlite3/package.json'));
    const caveat = folder.includes(' ') ? `\n${SPACE_IN_PATH}` : '';
    // `npm rebuild` won't do: it keeps a prebuilt binary, or downloads the same one again.
    return `Cannot load the SQLite driver, because ${cause}:
  ${message.replace(/( Tried:|\nRequire stack:)[^]*/, '').replaceAll('\n', ' ')}
Build the driver on this machine, which takes a few minutes, and try again:
  npm run build-release --prefix "${folder}"
That needs Python 3.9 or newer, make and a C++20 compiler, such as GCC 10 or newer.${caveat}
"Building the SQLite driver" in docs/hosting/deployment.md has the steps for RHEL 8, and alternatives.`;
  }
}
