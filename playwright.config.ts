import { defineConfig } from '@playwright/test';
import { PATIENCE_MS, PATIENT_SERVER } from './test/support/patience.ts';
import { isLong } from './test/support/seeds.ts';
import { chromiumPath } from './tools/chromium.ts';
import { freePort } from './tools/free-port.ts';

/**
 * The first two: each new window loads search boxes of 400 files that nobody sees, for longer than our page takes.
 * Chromium heeds one such list alone, and so the others are those of Playwright's own that matter here.
 */
const LEFT_OUT = [
  'WebUIOmniboxPopup',
  'WebUIOmniboxAimPopup',
  'SpareRendererForSitePerProcess',
  'AimEnabled',
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsUpgrades',
  'HttpsFirstBalancedModeAutoEnable',
  'LensOverlay',
  'MediaRouter',
  'NetworkTimeServiceQuerying',
  'OptimizationHints',
  'PaintHolding',
  'PreconnectToSearch',
  'ThirdPartyStoragePartitioning',
];

// Each worker reads this file again, and inherits the port.
const port = (process.env['E2E_PORT'] ??= String(await freePort()));

export default defineConfig({
  testDir: 'test/e2e',
  outputDir: 'test-results/e2e',
  fullyParallel: true,
  // Two for each of two cores, because a test spends about half of its time waiting for bots and messengers.
  workers: 4,
  // A busy machine is slow, not wrong. Each step has a limit; that of a whole test only ends an endless loop.
  timeout: 15 * PATIENCE_MS,
  expect: { timeout: PATIENCE_MS, toPass: { timeout: 2 * PATIENCE_MS } },
  forbidOnly: process.env['CI'] !== undefined,
  // A test that passes only on its retry doesn't hold up other people's changes, but the summary names it so that it gets fixed.
  retries: process.env['CI'] === undefined || isLong ? 0 : 1,
  reporter: 'list',
  use: {
    baseURL: `http://127.0.0.1:${port}`,
    actionTimeout: PATIENCE_MS,
    navigationTimeout: PATIENCE_MS,
    // Drawing what moves takes most of a processor. Whoever plays alone sees it move.
    contextOptions: { reducedMotion: 'reduce' },
    launchOptions: {
      executablePath: chromiumPath() ?? 'chromium',
      args: [
        // Pages live for seconds: what is compiled for long runs comes too late for them.
        '--js-flags=--max-lazy --no-maglev --no-opt --single-threaded-gc',
        '--no-sandbox',
        '--disable-gpu',
        '--disable-quic',
        '--no-first-run',
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync',
        // These names stand for a tunnel's. Unlike localhost, they are no secure context.
        '--host-resolver-rules=MAP *.test 127.0.0.1',
        // A seat keeps its audio open, and would otherwise wake a hundred times a second to fill a buffer.
        '--audio-buffer-size=8192',
        // Pages are laid out and painted as ever. They become pixels only where pictures are kept.
        ...(process.env['SCREENS'] !== undefined ? [] : ['--force-gpu-mem-available-mb=0']),
        `--disable-features=${LEFT_OUT.join(',')}`,
      ],
    },
  },
  // The very server that players get.
  webServer: {
    command: 'node tools/run.mjs tools/start.ts',
    env: { ...PATIENT_SERVER, PORT: port, HOST: '127.0.0.1', DATA: ':memory:' },
    url: `http://127.0.0.1:${port}/healthz`,
    timeout: PATIENCE_MS,
  },
});
