/** Finds the system's WebKit and Firefox for the smoke test (test/e2e/other-browsers.spec.ts). */
import { installWithApt, onPath } from './apt.ts';

export const OTHER_BROWSERS = [
  {
    name: 'WebKit',
    find: () => (onPath('xvfb-run') && onPath('xauth') ? onPath('WebKitWebDriver') : null),
    packages: ['webkit2gtk-driver', 'xvfb', 'xauth'],
  },
  { name: 'Firefox', find: () => onPath('firefox-esr', 'firefox'), packages: ['firefox-esr'] },
] as const;

type OtherBrowser = (typeof OTHER_BROWSERS)[number];

export const whySkipped = ({ name, packages }: OtherBrowser): string =>
  `The smoke test in ${name} is skipped, because it isn't installed (on Debian: apt-get install ${packages.join(' ')}).`;

/** Installs those that are missing, or says that their test will be skipped. */
export function ensureOtherBrowsers(): void {
  for (const browser of OTHER_BROWSERS) {
    if (browser.find() === null) installWithApt(browser.packages);
    if (browser.find() === null) console.error(whySkipped(browser));
  }
}
