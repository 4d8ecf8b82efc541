import { existsSync } from 'node:fs';
import path from 'node:path';

/** Finds the package's root folder, both from the source and from the build. */
export function packageRoot(folder: string = import.meta.dirname): string {
  return existsSync(path.join(folder, 'package.json')) ? folder : packageRoot(path.dirname(folder));
}
