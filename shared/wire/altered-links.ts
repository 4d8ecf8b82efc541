/** Undoes what mail and chat programs do to links: they percent-encode them, and include the punctuation that follows. */
import { JOIN_CODE_PATTERN, normalizeCode, plainText } from '../engine/room/typed-text.ts';
import { PAGE_ADDRESSES } from './page-addresses.ts';

/** Decodes percent-encoding, also where it was applied several times. Full-width signs become plain ones. */
export function decodeLink(text: string): string {
  let decoded = text;
  for (let times = 0; times < 5; times += 1)
    decoded = decoded.replaceAll(/%[0-7][\da-f]|(?:%[89a-f][\da-f])+/gi, decodeRun);
  return decoded.normalize('NFKC');
}

function decodeRun(escapes: string): string {
  try {
    return decodeURIComponent(escapes);
  } catch {
    return '\uFFFD';
  }
}

/** The pattern for a page's path. `:code` matches a whole segment, because the page can find a code among other words. */
const patternOf = (page: string): string =>
  page
    .replace(/\/$/, '')
    .replace(':code', '[^/]+')
    .replace(/:\w+/, String.raw`[\w-]+(?:\.[\w-]+)*`);

/** A page's path, and then any text that can't be the rest of a file's name. */
const PAGE = new RegExp(
  String.raw`^((?:${PAGE_ADDRESSES.map(patternOf).reverse().join('|')})/?)(?:(?!\.\w)[^\w/-][^/]*)?$`,
  'i',
);

/** Matches an encoded # before a secret. Other ones don't count, because a tracking parameter may have its own. */
const SECRET_IN_QUERY = /%(?:25)*23(?=(?:[\w-]|%[\da-f]{2}){30})/i;

/** A secret or a packed game, and after a tilde a replay's side lines. Either may be missing. */
const FRAGMENT = /^#(?=[\w~-])[\w-]*(?:\.[\w-]+)?(?:~[\w-]+)?/;

/**
 * Repairs a fragment that may hold a game, keeping the parts that `FRAGMENT` matches. It is long enough to be damaged in
 * the middle too: Markdown escapes its underscores, editors turn its double hyphens into dashes, and mail wraps and
 * quotes it. A checksum guards the result.
 */
export function repairGameFragment(fragment: string): string {
  const plain = decodeLink(fragment).replaceAll('\\', '').replaceAll(/[–—]/g, '--');
  return FRAGMENT.exec(plain.replaceAll(/(^#[\w~-]*|[\w~-]{20})[\s>]+/g, '$1'))?.[0] ?? fragment;
}

/** Splits at the first occurrence of the sign, which stays with the second part. */
function splitAt(text: string, sign: RegExp): readonly [string, string] {
  const at = text.search(sign);
  return at < 0 ? [text, ''] : [text.slice(0, at), text.slice(at)];
}

/** No query that the app writes ends in punctuation, whether plain or encoded. */
const withoutPunctuation = (text: string): string =>
  text.replace(/(?:[^\w%=-]|%(?:[0-2][\da-cef]|3[a-f]|[57][b-d]|[89a-f][\da-f])){1,40}$/i, '');

/** The address that was meant by a path with its query and fragment, without the `base` path. Null if it isn't a page's. */
export function repairAddress(address: string, base = ''): string | null {
  const [request, fragment] = splitAt(address, /#/);
  const [rawPath, rawQuery] = splitAt(request, /\?/);
  const [beforeFragment, fragmentInPath] = splitAt(decodeLink(rawPath), /#/);
  const [path, queryInPath] = splitAt(beforeFragment, /\?/);
  const [query, fragmentInQuery] = splitAt(rawQuery, SECRET_IN_QUERY);

  const prefix = decodeLink(base);
  const page = path.startsWith(prefix) ? PAGE.exec(path.slice(prefix.length).replace(/^\/?/, '/'))?.[1] : undefined;
  if (page === undefined) return null;
  const fields = query.includes('=') ? query : encodeURI(decodeLink(query)).replaceAll('#', '%23');
  const search = queryInPath === '' ? fields : encodeURI(queryInPath) + fields.replace('?', '&');
  const hash = fragmentInPath || decodeLink(fragmentInQuery || fragment);
  const isPacked = /^\/(board|embed)/i.test(page) || /\w~1/.test(hash);
  const meant = FRAGMENT.exec(isPacked ? repairGameFragment(hash) : hash)?.[0] ?? fragment;
  return encodeURI(page) + withoutPunctuation(search.replaceAll(/&amp;|(?!^)\?/g, '&')) + meant;
}

/** The greedy start picks the last match, because the site's base path may look like a link too. */
const IN_LINK = /.*\/(?:room|class|desk)\/([a-z\d]{6,10})(?![a-z\d])/is;
/** Among other words, a code must stand out: in capitals, or in one piece with both letters and digits. */
const AMONG_WORDS = [/\b[A-Z\d]{3}[ -]?[A-Z\d]{3}\b/g, /\b(?=[a-z]*\d)(?=\d*[a-z])[a-z\d]{6}\b/gi];

/** Finds the code in typed or pasted text: on its own, in a link or in a sentence. Null if there isn't exactly one. */
export function findJoinCode(typed: string): string | null {
  const text = plainText(decodeLink(typed));
  if (text.includes('/')) return IN_LINK.exec(text)?.[1]?.toUpperCase() ?? null;
  const found = new Set(AMONG_WORDS.flatMap((pattern) => text.match(pattern) ?? []).map(normalizeCode));
  const [code = normalizeCode(text.replaceAll(/^[^a-z\d]+|[^a-z\d]+$/gi, ''))] = found;
  return found.size <= 1 && JOIN_CODE_PATTERN.test(code) ? code : null;
}
