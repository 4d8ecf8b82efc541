/** A server with a base path, which is registered at a stand-in for Moodle. That is another site, and shows the tool in a frame. */
import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Browser, Page } from '@playwright/test';
import { BUILT_SERVER } from '../../../tools/build.ts';
import { freePort } from '../../../tools/free-port.ts';
import { startCampus, verified } from '../../support/campus.ts';
import { PATIENT_SERVER } from '../../support/patience.ts';
import { readyAt } from '../../support/server-process.ts';
import { person, StandInLms } from '../../support/stand-in-lms.ts';
import { expect, test as watched } from '../fixtures.ts';

export const TOVE = '3';
export const RAVI = '4';
export const ADA = '11';
export const BOB = '12';
export const CY = '13';

export const test = watched.extend({
  /** Whether the server has campus sign-in, and lets only staff start a class. */
  isForStaff: [false, { option: true }],
  site: async ({ browser, page, tolerate, isForStaff }, use) => {
    const PORT = String(await freePort());
    const staff = { tove: verified('Tove Lindqvist', 'tove@staff.example.edu') };
    const campus = isForStaff ? await startCampus(`http://127.0.0.1:${PORT}/paxos/sign-in`, staff) : null;
    const signIn = campus && { ...campus.env, OIDC_INSTRUCTORS: '@staff.example.edu' };
    const folder = mkdtempSync(path.join(tmpdir(), 'three-armies-lms-'));
    const env = { ...process.env, ...PATIENT_SERVER, ...signIn, BASE: '/paxos', PORT, HOST: '127.0.0.1', DATA: folder };
    const server = spawn(process.execPath, [BUILT_SERVER], { env });
    const lms = await new StandInLms().start();
    const { origin } = new URL(await readyAt(server));
    tolerate(new RegExp(`^left the origin: ${lms.origin}/`), /404.*\/favicon\.ico$/);
    lms.people = {
      [TOVE]: person('Tove', 'Lindqvist', { role: 'teacher' }),
      [RAVI]: person('Ravi', 'Naidu', { role: 'non-editing' }),
      [ADA]: person('Ada', 'Byron', { number: '0011' }),
      [BOB]: person('Bob', 'Lee', { number: '0012' }),
    };
    const command = [path.join(BUILT_SERVER, '../three-armies.js'), 'lms', 'invite', lms.origin, '--url', origin];
    const [invitation] = /http\S+register\S+/.exec(execFileSync(process.execPath, command, { env, encoding: 'utf8' }));
    await page.goto(lms.registrationAddress(invitation));
    await expect(page.getByText('It is registered.')).toBeVisible();
    await use({ lms, origin });
    // An open page would report its lost connection.
    for (const context of browser.contexts()) await context.close();
    server.kill('SIGKILL');
    lms.close();
    campus?.close();
    rmSync(folder, { recursive: true });
  },
});

/** The course's page in a new browser that blocks third-party cookies, so that a frame has no storage. */
export async function coursePage(browser: Browser, lms: StandInLms, sub: string): Promise<Page> {
  const context = await browser.newContext();
  await context.addInitScript(() => {
    const refuse = () => {
      throw new DOMException('Access is denied for this document.', 'SecurityError');
    };
    for (const name of window.top === window ? [] : ['localStorage', 'sessionStorage'])
      Object.defineProperty(window, name, { get: refuse });
  });
  const page = await context.newPage();
  await page.goto(`${lms.origin}/course?as=${sub}`);
  return page;
}

export async function openTool(course: Page): Promise<Page> {
  const opened = course.context().waitForEvent('page');
  await course.frameLocator('iframe').getByRole('link', { name: 'Open in a new tab' }).click();
  return opened;
}
