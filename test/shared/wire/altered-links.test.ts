import { expect, test } from 'vitest';
import { repairAddress } from '#shared/wire/altered-links.ts';

const SECRET = 'Ab-_'.repeat(7) + 'abc1';
const LINKS = [
  '/',
  '/class/K7Q4MX',
  `/class/K7Q4MX#${SECRET}`,
  '/class/K7Q4MX/assignment/12',
  `/class/K7Q4MX/assignment/12#${SECRET}`,
  `/desk/K7Q4MX#${SECRET}`,
  `/desk/K7Q4MX/wall#${SECRET}`,
  '/room/K7Q4MX',
  `/replay/shared#${SECRET}.${SECRET}`,
  '/replay/abc.P1?at=46&as=P1',
  '/lessons',
  '/lessons/one-general',
  '/lessons/edit',
  '/puzzles/no-report?at=summary',
  '/glossary#quorum',
  '/sandbox?generals=3&officers=2&moves=s10.d11',
];

test.each(LINKS)('%s is left alone, and is restored after percent-encoding', (link) => {
  const encoded = `/${encodeURIComponent(link.slice(1))}`;
  const twice = `/${encodeURIComponent(encoded.slice(1))}`;
  for (const altered of [link, encoded, twice, link.replace('#', '%23'), link.replaceAll('-', '%2D')]) {
    expect(decodeURIComponent(repairAddress(altered))).toBe(link);
  }
  expect(repairAddress(`/paxos${link}`, '/paxos')).toBe(link);
  expect(repairAddress(`/paxos${encodeURIComponent(link)}`, '/paxos')).toBe(link);
});

// A page finds its code among other text by itself.
test.each(LINKS.filter((link) => !link.endsWith('K7Q4MX')))(
  'punctuation that trails the link %s is stripped',
  (link) => {
    for (const end of ['.', ').', ',', '!', '%3E', '%22', '%E3%80%82', '%EF%BC%89']) {
      expect(repairAddress(link + end)).toBe(link);
      expect(repairAddress(link.replace('#', '%23') + end)).toBe(link);
    }
  },
);

test.each([
  [`/class/K7Q4MX%23${SECRET}?utm_source=mail`, `/class/K7Q4MX?utm_source=mail#${SECRET}`],
  [`/class/K7Q4MX?utm_source=mail%23${SECRET}`, `/class/K7Q4MX?utm_source=mail#${SECRET}`],
  [`/class/K7Q4MX#${SECRET}&utm_source=mail`, `/class/K7Q4MX#${SECRET}`],
  [`/class/K7Q4MX?utm_term=%23week1#${SECRET}`, `/class/K7Q4MX?utm_term=%23week1#${SECRET}`],
  [`/class/K7Q4MX%23${SECRET}%E3%80`, `/class/K7Q4MX#${SECRET}`],
  [`/class/K7Q4MX/%23${SECRET}`, `/class/K7Q4MX/#${SECRET}`],
  ['/class/K7Q%204MX', '/class/K7Q%204MX'],
  ['/lessons/one-general&utm_source=mail', '/lessons/one-general'],
  ['/replay/abc?at%3D4%26as%3DP1', '/replay/abc?at=4&as=P1'],
  ['/board?at=4&line=1?utm_source=chat#1ab', '/board?at=4&line=1&utm_source=chat#1ab'],
  [`/class/K7Q4MX#${SECRET}%20is%20yours`, `/class/K7Q4MX#${SECRET}`],
  ['/replay/abc?at=4&amp;as=P1', '/replay/abc?at=4&as=P1'],
])('%s is repaired to %s, which a second repair leaves unchanged', (altered, repaired) => {
  expect([repairAddress(altered), repairAddress(repaired)]).toEqual([repaired, repaired]);
});

test.each([
  '/favicon.ico',
  '/.env',
  '/page.html?home=',
  '/judge.html',
  '/%2e%2e/etc/passwd',
  '//',
  '//a.example',
  '/%5Ca/b',
])('%s cannot be repaired into a page’s address', (address) => {
  expect(repairAddress(address)).toBeNull();
});
