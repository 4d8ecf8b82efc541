/** A second list may write the same students differently. */
import { cleanup, fireEvent, render, screen, waitFor } from '../../support/render.ts';
import { afterEach, expect, test } from 'vitest';
import { matchedWith } from '#client/class/people/roster/roster-matches.ts';
import { parseRoster } from '#client/class/people/roster/roster.ts';
import RosterCard from '#client/class/people/roster/RosterCard.svelte';
import { correctedRoster, identifiersOf, rosterChange } from '#shared/class/people/roster/roster.ts';
import { dashboardView, fakeModel } from '../../support/dashboard.ts';

const GITHUB = 'identifier,github_username,github_id,name\n';
const ANA = 'Name,ID\nAna García,0012345';

afterEach(cleanup);

function upload(first: string, second: string, mode = 'add', mergesLookalikes = true) {
  const stored = parseRoster(first).students;
  const { students, lookalikes, corrections } = matchedWith(stored, parseRoster(second), { mode, mergesLookalikes });
  const { roster, added } = rosterChange(correctedRoster(stored, corrections), students, mode);
  return {
    roster: roster.map((entry) => [entry.name, ...identifiersOf(entry)].join(' ')).join('; '),
    added: added.length,
    lookalikes: lookalikes.length,
  };
}

const LOOKALIKES = [
  ['an ID without its zeros', ANA, 'Name,ID\nAna García,12345', 'Ana García 0012345'],
  ['an ID with its zeros back', 'Name,ID\nAna García,12345', ANA, 'Ana García 0012345'],
  ['a longer name and an address', ANA, 'Name,ID,Email\nAna M. Garcia,12345.0,a@x.edu', 'Ana García 0012345 a@x.edu'],
  ['an ID without dashes', 'Name,ID\nBo Lee,012-345-678', 'Name,ID\nBo Lee,12345678', 'Bo Lee 012-345-678'],
  [
    'an ID cut to 15 digits',
    'Name,ID\n陈静,202401011234567891',
    'Name,ID\n陈静,202401011234567000',
    '陈静 202401011234567891',
  ],
  ['a profile name and an ID without zeros', ANA, `${GITHUB}12345,ag,4812,coder`, 'Ana García 0012345'],
  ['only an ID without zeros', ANA, `${GITHUB}12345,,,`, 'Ana García 0012345'],
  ['a lab group after the name', ANA, `${GITHUB}"García, Ana (03)",,,`, 'Ana García 0012345'],
  ['a name without accents, in another order', ANA, 'GARCIA Ana', 'Ana García 0012345'],
  [
    'the login of an address',
    'Name,Email\nAna García,agarcia@x.edu',
    `${GITHUB}agarcia,ag,4812,coder`,
    'Ana García agarcia@x.edu agarcia',
  ],
];

test.each(LOOKALIKES)('a student with %s seems to be there already, and isn’t added', (_, first, second, roster) => {
  for (const mode of ['add', 'replace'])
    expect(upload(first, second, mode)).toEqual({ roster, added: 0, lookalikes: 1 });
});

test('the instructor can add a student who only seems to be there', () => {
  expect(upload(ANA, 'Name,ID\nAna García,12345', 'add', false)).toEqual({
    roster: 'Ana García 0012345; Ana García 12345',
    added: 1,
    lookalikes: 1,
  });
});

test('a row that could be either of two namesakes isn’t added', () => {
  expect(upload('Name,ID\nBo Lee,7001\nBo Lee,7002', 'Bo Lee')).toMatchObject({ added: 0, lookalikes: 1 });
});

test.each([
  ['a namesake with another ID', ANA, 'Name,ID\nAna García,12346'],
  ['another name with a similar ID', ANA, 'Name,ID\nBo Lee,12345'],
  ['the next of a numbered series', 'Player-1', 'Player-2'],
  ['a namesake who is listed beside the first', 'Hugo Paz', `${GITHUB}"Paz, Hugo",,,\n"Paz, Hugo-1",,,`],
])('%s is a new student', (_, first, second) => {
  expect(upload(first, second)).toMatchObject({ added: 1, lookalikes: 0 });
});

test('a student who is recognised by their address keeps the zeros of their ID and username', () => {
  const list = (id: string) => `Name,ID,Email,Username\nBo Lee,${id},bo@x.edu,${id}`;
  expect(upload(list('007001'), list('7001')).roster).toBe('Bo Lee 007001 bo@x.edu 007001');
});

test.each(['Ana G', 'ana garcía', ''])('the profile name “%s” doesn’t replace the roster’s name', (profile) => {
  for (const mode of ['add', 'replace'])
    expect(upload(ANA, `${GITHUB}0012345,ag,4812,${profile}`, mode).roster).toBe('Ana García 0012345');
});

test('a profile name replaces an identifier that stood in for a name, and a registrar’s name replaces it', () => {
  const profile = `${GITHUB}0012345,ag,4812,Ana G`;
  expect(upload(`${GITHUB}0012345,,,`, profile).roster).toBe('Ana G 0012345');
  expect(upload(profile, ANA).roster).toBe('Ana García 0012345');
});

test('one list that has an ID with and without its zeros is doubted', () => {
  expect(parseRoster(`${ANA}\nAna García,12345`).doubts.map(({ what }) => what)).toEqual(['shared-id', 'shared-id']);
});

async function preview(text: string) {
  const view = dashboardView({ roster: parseRoster(ANA).students });
  const { model, request } = fakeModel(view);
  render(RosterCard, { model, view });
  await fireEvent.input(screen.getByLabelText(/^Paste names/), { target: { value: text } });
  return (id: string) => waitFor(() => expect(request.mock.lastCall?.[1].students).toMatchObject([{ id }]));
}

test('the preview lists who seems to be there already, and adds them only when the box is cleared', async () => {
  const asksFor = await preview('Name,ID\nAna García,12345');
  const box = screen.getByLabelText(/^1 student seems to be on the roster already/);
  expect(box.closest('div').textContent).toMatch(/12345.*0012345/);
  await asksFor('0012345');
  await fireEvent.click(box);
  await asksFor('12345');
});

test('a dropped student whose ID has lost its zeros can be removed', async () => {
  await preview('Name,ID,Status\nAna García,12345,Dropped\nBo Lee,7002,Enrolled');
  expect(screen.queryByLabelText(/^Also remove the student/)).not.toBeNull();
});
