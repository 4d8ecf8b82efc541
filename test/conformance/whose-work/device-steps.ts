/** The steps in which a student's device says who it is. */
import { newToken } from '#server/system/random-ids.ts';
import { skip } from './class-server.ts';
import type { Driver } from './driver.ts';
import type { Work } from './history.ts';
import { ACTIVITIES } from './material.ts';
import { linkOf, type StepOf } from './random-term.ts';

async function secretOf(driver: Driver, name: string): Promise<string> {
  const record = await driver.recordOf(name);
  const { links } = await driver.server.request('links');
  return links.find((one) => one.record === record).link;
}

/** Ends the step if the device has been signed out. */
async function signedInToken(driver: Driver, device: string): Promise<string> {
  const token = driver.tokenOf(device);
  await driver.ask('offerPin', { token });
  return token;
}

function noteLink(
  driver: Driver,
  student: string,
  link: string,
  said: { mine?: boolean; browser?: string } = {},
): void {
  const device = linkOf(student);
  driver.note({ type: 'linked', device, student, ...said });
  driver.tokens.set(device, link);
}

/** Sends a request that says who the device is: by its token or link, or on a new device by a typed name. */
export async function introduce(driver: Driver, step: StepOf<'work'>, request: string, payload = {}) {
  const { device, name } = step;
  const send = (said: object) => driver.ask(request, { token: newToken(), ...payload, ...said });
  if (driver.tokens.has(device)) return send({ as: driver.tokenOf(device) });
  if (device === linkOf(name)) {
    const link = await secretOf(driver, name);
    const answer = await send({ as: link });
    noteLink(driver, name, link);
    return answer;
  }
  const isInUse = driver.term.devicesOf(name).length > 0;
  const isNamesake = isInUse && step.namesake === true;
  if (isNamesake) driver.needsNewName();
  const answer = await send({ name, ...(isInUse && (isNamesake ? { namesake: true } : { returning: true })) });
  driver.tokens.set(device, answer.token);
  driver.note({ type: 'typed', device, student: isNamesake ? await driver.newName() : name });
  return answer;
}

/** With `device`, the link is opened in that device's browser. */
export async function signIn(driver: Driver, { name, mine, device }: Omit<StepOf<'sign-in'>, 'type'>): Promise<void> {
  const link = await secretOf(driver, name);
  const { term } = driver;
  const browser = term.devicesOf(name).includes(term.devices.get(device)) ? device : undefined;
  const token = browser && (await signedInToken(driver, browser));
  const { typed } = await driver.ask('signIn', { link, token, preview: true });
  const said = typed && { mine };
  await driver.ask('signIn', { link, token, ...said });
  noteLink(driver, name, link, { browser, ...said });
}

export async function pair(driver: Driver, { device, to }: StepOf<'pair'>): Promise<void> {
  if (device === to || device.endsWith(linkOf(''))) skip();
  // The manual doesn't say whether an unknown device comes under the doubt of another that it is paired with.
  const both = [device, to].map((name) => driver.term.devices.get(name));
  if (both.every((one) => one?.trust === 'unknown') && both[0].doubt !== both[1].doubt) skip();
  const token = driver.tokens.has(device) ? await signedInToken(driver, device) : newToken();
  const { pin } = await driver.ask('offerPin', { token: driver.tokenOf(to) });
  await driver.ask('pair', { token, pin });
  driver.tokens.set(device, token);
  driver.note({ type: 'paired', device, to });
}

export async function guessPin(driver: Driver, { device }: StepOf<'wrong-pin'>): Promise<void> {
  await driver.ask('pair', { token: driver.tokenOf(device), pin: '00000000' });
}

/** An unknown device becomes another student, unless it has handed in work. */
export async function sayNamesake(driver: Driver, { device }: StepOf<'namesake'>): Promise<void> {
  driver.needsNewName();
  await driver.ask('namesake', { token: driver.tokenOf(device) });
  const { term } = driver;
  const speaker = term.devices.get(device);
  if (speaker.trust !== 'unknown') return;
  const { column, section } = driver.sitting;
  // A vote can be changed while it is open, so it hasn't been handed in yet.
  const isOpenVote = (work: Work): boolean =>
    work.item === 'vote' &&
    work.column === column &&
    work.section === section &&
    ACTIVITIES[driver.position - 1] === 'vote';
  const hasWork = term.workOn(speaker).some((work) => work.item !== 'came' && !isOpenVote(work));
  driver.note(hasWork ? { type: 'doubted', device } : { type: 'moved', device, student: await driver.newName() });
}
