/** Each release's permanent links still open the same game at the same place. See test/compat/README.md. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import BoardPage from '#client/pages/BoardPage.svelte';
import EmbedPage from '#client/pages/EmbedPage.svelte';
import { openLinkedGame, openLinkedSelection } from '#client/pages/board/open-link.ts';
import { m } from '#messages';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { terms } from '#client/platform/i18n/terms.svelte.ts';
import { isTiedHere, recallAccount } from '#client/accounts/campus-account.ts';
import { isPlayableProtocol } from '#client/protocol.ts';
import type { Links } from '../../compat/transcript.ts';
import { cleanup, fireEvent, OFFERED_PROTOCOLS, render, screen } from '../support/render.ts';

const PROTOCOLS = OFFERED_PROTOCOLS.filter(isPlayableProtocol);
const RELEASES = readdirSync('test/compat/releases').flatMap((commit) => {
  const file = `test/compat/releases/${commit}/links.json`;
  return existsSync(file) ? [{ commit, ...(JSON.parse(readFileSync(file, 'utf8')) as Links) }] : [];
});

const urlOf = (address: string) => new URL(address, location.origin);
const placeIn = ({ searchParams }: URL) => ['at', 'as', 'line', 'hide'].map((name) => searchParams.get(name));

/** The browser has this address and only this storage, until the test ends. */
function visit(address: string, storage: Links['storage'] = {}): void {
  const before = location.href;
  const stored = { ...localStorage };
  const become = (href: string, items: object) => {
    history.replaceState(null, '', href);
    localStorage.clear();
    for (const [key, value] of Object.entries(items)) localStorage.setItem(key, value);
  };
  become(address, storage);
  onTestFinished(() => {
    cleanup();
    become(before, stored);
  });
}

/** Opens the board, and returns the link that Share makes of what is on screen. */
async function sharedFromBoard(): Promise<URL> {
  render(BoardPage);
  const share = () => screen.findByRole('button', { name: m.share_open() });
  await share();
  // The page has yet to load its viewer, and the module that unpacks side lines.
  await vi.dynamicImportSettled();
  await fireEvent.click(await share());
  return urlOf((await screen.findByLabelText<HTMLInputElement>(m.share_link())).value);
}

test('the fixtures include at least one release with permanent links', () => {
  expect(RELEASES).not.toEqual([]);
});

describe.each(RELEASES)('a replay link from release $commit', ({ games, storage }) => {
  describe.each(games)('$title', ({ fragment, played, lines, views }) => {
    test('has the same events', async () => {
      expect(await openLinkedGame(PROTOCOLS, urlOf(fragment))).toMatchObject({ session: { record: played } });
      const opened = await openLinkedSelection(PROTOCOLS, urlOf(fragment));
      expect(opened.lines.map(({ side }) => side.line)).toEqual(lines);
    });

    describe.each(views)('$query', ({ query, outcome, broken }) => {
      const link = urlOf(query + fragment);

      test('has the same verdict', async () => {
        const { verdict } = (await openLinkedSelection(PROTOCOLS, link)).game;
        expect([verdict.outcome, verdict.violations.map(({ rule, seq }) => `${rule} at ${seq}`)]).toEqual([
          outcome,
          broken,
        ]);
      });

      test('opens at the same place on the board', async () => {
        visit(`/board${query}${fragment}`);
        const shared = await sharedFromBoard();
        expect(placeIn(shared)).toEqual(placeIn(link));
        expect((await openLinkedSelection(PROTOCOLS, shared)).game.verdict.outcome).toBe(outcome);
      });

      test('opens at the same place when embedded', async () => {
        visit(`/embed${query}${fragment}`);
        render(EmbedPage);
        const exit = await screen.findByRole<HTMLAnchorElement>('link', { name: m.embed_open() });
        expect(placeIn(urlOf(exit.href))).toEqual(placeIn(link));
      });
    });
  });

  const [battle] = games;

  test("a link's language, theme and terms still apply", async () => {
    const { query } = battle.views.find((view) => view.query.includes('theme'));
    const options = Object.fromEntries(urlOf(query).searchParams);
    visit(`/embed${query}${battle.fragment}`);
    // These are read as the page starts, so the test needs new instances, and runs the script that precedes the app.
    const freshLanguage = new language.constructor();
    const freshTerms = new terms.constructor();
    await freshTerms.load();
    expect([freshLanguage.locale, freshTerms.textbook]).toEqual([options.language, options.terms === 'textbook']);
    const page = { dataset: {} };
    runInNewContext(readFileSync('client/public/early.js', 'utf8'), {
      location,
      navigator,
      performance,
      URLSearchParams,
      window: {},
      addEventListener: () => undefined,
      document: {
        addEventListener: () => undefined,
        documentElement: page,
        currentScript: { src: 'early.js' },
        querySelectorAll: () => [],
      },
      CSS: { supports: () => false },
    });
    expect(page).toMatchObject({ lang: expect.stringContaining(options.language), dataset: { theme: options.theme } });
  });

  test('what-if variations that the browser has saved are restored with their game', async () => {
    visit(`/board${battle.fragment.replace(/~.*/, '')}`, storage);
    const opened = await openLinkedSelection(PROTOCOLS, await sharedFromBoard());
    expect(opened.lines.map(({ side }) => side.line)).toEqual(battle.lines);
  });

  test("an instructor's campus account is still known to the browser", () => {
    visit('/', storage);
    const { label, classes, started } = JSON.parse(storage.account);
    expect(recallAccount()).toMatchObject({ label, classes, started });
    expect([...classes, ...started].map(isTiedHere)).toEqual([true, true]);
  });
});
