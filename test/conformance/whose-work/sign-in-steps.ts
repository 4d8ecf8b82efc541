/** The steps in which a browser is signed in or out. Each answer of the server has to be the model's. */
import { expect } from 'vitest';
import { accepted } from '../../support/term-class.ts';
import { BYSTANDER, TYPED_NAMES, TYPING_ERROR } from './material.ts';
import type { Student, Typed } from './model.ts';
import { skip, type Term } from './term.ts';

export const anyStudent = (term: Term, isFit = (_: Student) => true): Student =>
  term.any(term.model.students.filter((one) => one.name !== BYSTANDER && isFit(one)));

export const anyBrowser = (term: Term): string =>
  term.any(anyStudent(term, ({ browsers }) => browsers.length > 0).browsers);

/** Returns the refusal, if there is one. */
async function type(term: Term, token: string, typed: Typed): Promise<string | undefined> {
  const { model, meeting } = term;
  const fromHome = meeting === undefined || term.random.chance(0.2);
  const outcome = model.type(token, typed);
  const refusal = typeof outcome === 'string' ? outcome : undefined;
  term.tell(refusal ?? `typed under ${model.joining}`, token, typed, { fromHome });
  expect((await term.ask('attend', token, { ...typed, fromHome })).code, 'the answer').toBe(
    refusal ?? term.server.code,
  );
  if (refusal === undefined && !fromHome) {
    if (outcome.workIn(meeting).length === 0) term.views.delete(outcome);
    outcome.goOn(meeting);
  }
  await term.matchRows();
  return refusal;
}

/** Somebody types a name in a new browser, and goes on as a namesake if it is taken. It may be their own name, or not. */
export async function join(term: Term, name = term.any(TYPED_NAMES)): Promise<void> {
  const token = term.newBrowser();
  let typed: Typed = { name };
  let refusal = await type(term, token, typed);
  if (refusal === 'enter-pin' || refusal === 'no-pin') {
    typed = { name, namesake: true };
    refusal = await type(term, token, typed);
  }
  if (refusal === 'choose-pin') refusal = await type(term, token, { ...typed, newPin: term.newPin() });
  if (refusal !== undefined) return;
  if (typed.namesake) term.tell('namesake');
  if (name === TYPING_ERROR) term.tell('typing error');
}

/** She comes back in a browser that knows nothing, and perhaps mistypes her PIN first. */
export async function comeBack(term: Term, student = anyStudent(term, ({ keys }) => keys.pin !== undefined)) {
  const { name } = term.any(student.parts.filter(({ name }) => term.model.called(name).includes(student)));
  const { pin } = student.keys;
  const token = term.newBrowser();
  if (term.random.chance(0.2)) await type(term, token, { name, pin: `${pin}0` });
  if ((await type(term, token, { name, pin })) === undefined) term.tell('name and PIN', student);
}

/** An impostor guesses, or she has forgotten her PIN. Then the right one is tried. */
export async function guess(term: Term): Promise<void> {
  const student = anyStudent(term, ({ keys }) => keys.pin !== undefined);
  const token = term.newBrowser();
  const guesses = term.random.pick([5, 9, 10, 11]);
  for (let i = 0; i < guesses; i += 1) await type(term, token, { name: student.name, pin: term.newPin() });
  if (term.random.chance(0.5)) await type(term, token, { name: student.name, pin: student.keys.pin });
}

export async function setPin(term: Term): Promise<void> {
  const token = anyBrowser(term);
  const pin = term.newPin();
  term.tell('new PIN', token, pin);
  accepted(await term.ask('setPin', token, { pin }));
  term.model.studentAt(token).setPin(token, pin);
}

export async function signOut(term: Term): Promise<void> {
  const token = anyBrowser(term);
  term.tell('sign out', token);
  accepted(await term.ask('revokeToken', token));
  term.model.studentAt(token).signOut((other) => other === token);
}

/** She comes in a new browser, or in one that is signed in under her name. */
async function verify(term: Term, student: Student, by: { kind: string; secret: string }): Promise<void> {
  const { model, random } = term;
  const token = (random.chance(0.3) && random.pickFrom(student.browsers)) || term.newBrowser();
  const mine = random.chance(0.5);
  term.tell(by.kind, student, token);
  const first = accepted(await term.ask('signIn', token, { by }));
  expect(first.in, 'whether she is let in without a question').toBe(!model.isAsked(student));
  if (!first.in) {
    term.tell(mine ? 'mine' : 'not mine');
    if (!mine) term.views.delete(student);
    expect(await term.ask('signIn', token, { by, mine })).toMatchObject({ in: true });
  }
  model.verify(token, student, student.parts.find(({ link }) => link === by.secret) ?? student, mine);
}

async function handOutLink(term: Term, student: Student): Promise<string> {
  const { links } = await term.server.request('links');
  const { link } = links.find(({ record }) => record === term.records.get(student));
  if (!term.links.has(link)) student.link = link;
  term.links.add(link);
  return link;
}

export async function openLink(term: Term, student = anyStudent(term)): Promise<void> {
  await verify(term, student, { kind: 'link', secret: await handOutLink(term, student) });
}

export async function replaceLink(term: Term): Promise<void> {
  const student = anyStudent(term);
  await handOutLink(term, student);
  term.tell('replaced link', student);
  await term.server.request('records', { command: { type: 'replace-link', record: term.records.get(student) } });
  student.replaceLink();
}

export async function launch(term: Term): Promise<void> {
  const course = term.course ?? skip();
  const student = anyStudent(term, ({ isListed }) => isListed);
  await verify(term, student, { kind: 'launch', secret: await course.launch(student.name) });
}
