import path from 'node:path';
import { encode } from 'uqr';
import type { Config } from './config.ts';
import { describeDatabase } from './store/open-postgres.ts';
import { lanAddresses, listensEverywhere } from './system/network-addresses.ts';
import { makesOwnPassword } from './socket/class-password.ts';

/** `port`: the one that the server got. `isTerminal`: a person reads the output, so it may have a QR code. */
export function startMessage(
  config: Config,
  { port, isTerminal }: { readonly port: number; readonly isTerminal: boolean },
  lan = lanAddresses(config.host),
): readonly string[] {
  const { host, base, publicUrl, signIn, inImage } = config;
  const urlOf = (name = ''): string => `http://${name.includes(':') ? `[${name}]` : name}:${port}${base}`;
  const everywhere = listensEverywhere(host);
  const [forPhones] = publicUrl === null ? lan.map(urlOf) : [publicUrl];
  const asksOwnPassword = makesOwnPassword(config) && (publicUrl !== null || inImage);
  return [
    `Three Armies is ready: ${urlOf(everywhere ? 'localhost' : host)}`,
    publicUrl !== null && `Students can use: ${publicUrl}`,
    publicUrl === null && everywhere && lan.map((address) => `Students on this network can use: ${urlOf(address)}`),
    isTerminal && forPhones !== undefined && [...qrCode(forPhones), `Scan this with a phone to try ${forPhones}`],
    publicUrl !== null && signIn !== undefined && `Campus sign-in works only at ${publicUrl}, so teach from there too.`,
    asksOwnPassword &&
      'Starting a class from another machine needs the server password. To print it, run: three-armies password (in a clone: npm run password)',
    whereGamesAre(config),
  ]
    .flat()
    .filter((line) => line !== false);
}

function whereGamesAre({ data, database }: Config): string {
  if (database !== null) return `Games are stored in ${describeDatabase(database)}`;
  return data === ':memory:'
    ? 'Games are held in memory only and will be lost when the server stops.'
    : `Games are stored in ${path.resolve(data)}`;
}

/** Each character is two modules high. The colours are set, because cameras need dark on light in any terminal. */
function qrCode(text: string): readonly string[] {
  const { data } = encode(text, { border: 2 });
  const blackOnWhite = '\u001B[38;5;16;48;5;231m';
  const reset = '\u001B[0m';
  return data.flatMap((top, y) => {
    if (y % 2 === 1) return [];
    const blocks = top.map((isDark, x) => ' ▀▄█'[Number(isDark) + 2 * Number(data[y + 1]?.[x] ?? false)]);
    return blackOnWhite + blocks.join('') + reset;
  });
}
