import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';

/** Finds the package's root folder, both from the source and from the build. */
export function packageRoot(folder: string = import.meta.dirname): string {
  return existsSync(path.join(folder, 'package.json')) ? folder : packageRoot(path.dirname(folder));
}

/** The files in a folder of the build, by relative path. */
export function readBuiltFiles(name: string): Map<string, Buffer | string> {
  const folder = path.join(packageRoot(), 'dist', name);
  return new Map(
    readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => path.join(entry.parentPath, entry.name))
      .map((file) => [path.relative(folder, file).replaceAll(path.sep, '/'), readFileSync(file)]),
  );
}
