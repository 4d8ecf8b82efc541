/** Input as people really type it: input methods, full-width characters, pasted links and other keyboard layouts. */
import { paxos } from '#shared/protocols/paxos/index.ts';
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import { ROOM_DEFAULTS } from '#shared/protocols/paxos/play/room-settings.ts';
import AgendaEditor from '#client/class/meetings/agenda/AgendaEditor.svelte';
import JoinForm from '#client/pages/home/JoinForm.svelte';
import { EditedLesson } from '#client/protocols/paxos/lessons/edit/edited-lesson.svelte.ts';
import PlainField from '#client/learning/lessons/form/PlainField.svelte';
import { parseTypedTime } from '#client/protocols/paxos/words/typed-time.ts';
import { findJoinCode } from '#shared/wire/altered-links.ts';
import { shortcutOf } from '#client/replay/viewer/keys.ts';
import { readScript } from '#client/game/room/settings/script-text.ts';
import WishFields from '#client/protocols/paxos/WishFields.svelte';
import { dashboardView, fakeModel } from '../../support/dashboard.ts';
import { settled } from '../../support/fake-socket.ts';
import { fakeWays } from '../../support/stand-ins.ts';

const { goToAssignment } = fakeWays();

afterEach(cleanup);

const TOKEN = 'aB3-_xyz'.repeat(4);
const field = () => screen.getByRole<HTMLInputElement>('textbox');
const type = (input: HTMLElement, value: string) => fireEvent.input(input, { target: { value } });

describe('typing with an input method (IME)', () => {
  test('the lesson editor stores a full-width number at once, without rewriting the field’s text', async () => {
    let text = JSON.stringify(oneOfficer);
    const editing = new EditedLesson(
      () => text,
      (next) => void (text = next),
    );
    render(PlainField, { editing, path: 'night', label: 'Night', unit: 1000 });
    await type(field(), '１２。５');
    await settled();
    expect([field().value, JSON.parse(text)]).toMatchObject(['１２。５', { night: 12_500 }]);
  });

  test('the Escape that cancels a composition doesn’t close the dialog', async () => {
    const view = dashboardView();
    const meeting = { ...view.meetings[0], steps: view.agenda.steps };
    render(AgendaEditor, { model: fakeModel(view).model, view, meeting, onclose: vi.fn() });
    const closes = (press: object) => fireEvent.keyDown(screen.getByRole('dialog'), { key: 'Escape', ...press });
    expect([await closes({ keyCode: 229 }), await closes({})]).toEqual([false, true]);
  });
});

describe('full-width characters and the digits of other scripts', () => {
  test.each(['０６：３０', '６。３０', '٠٦:٣٠'])('%j is 06:30, also as a preferred time', async (typed) => {
    const change = vi.fn();
    render(WishFields, { draft: { settings: ROOM_DEFAULTS, change, changeValley: vi.fn() } });
    await fireEvent.change(screen.getByRole('textbox', { name: /1/ }), { target: { value: typed } });
    expect(parseTypedTime(typed)).toBe('06:30');
    expect(change).toHaveBeenCalledWith({ wishes: ['06:30', ...ROOM_DEFAULTS.wishes.slice(1)] });
  });

  test('are accepted in a script’s JSON', () => {
    const script = [{ match: { nth: 2 }, do: 'capture' }];
    expect(readScript(paxos, '[{"match"：{"nth"：２}，"do"："capture"}]')).toEqual({ ok: true, script });
  });
});

describe('a room or class code in pasted text', () => {
  test.each([
    'Ｋ７Ｑ\u3000４ＭＸ',
    'ｋ７ｑー４ｍｘ',
    'K7Q–4MX\u200B',
    '“k7q 4mx”.',
    'Room K7Q4MX',
    'The code is K7Q 4MX, see you there',
    'join k7q4mx please',
    '课堂代码：K7Q4MX。',
    'https://paxos.example/room/K7Q4MX',
    'paxos.example/class/k7q4mx/',
    'Join us (https://paxos.example/class/K7Q4MX?from=chat).',
    '请打开https://paxos.example/class/K7Q4MX，谢谢',
    'https://uni.example/class/cs6824/room/K7Q4MX',
    'https://paxos.example/class/K7Q4MX/assignment/2',
    `<https://paxos.example/desk/K7Q4MX#${TOKEN}>`,
    `https://paxos.example/room/${encodeURIComponent('Ｋ７Ｑ４ＭＸ')}`,
    'https://mail.example/?url=https%3A%2F%2Fpaxos.example%2Fclass%2FK7Q4MX&data=%E4',
  ])('is found in %j', (typed) => {
    expect(findJoinCode(typed)).toBe('K7Q4MX');
  });

  test.each([
    'https://abc234.example/lessons',
    'https://paxos.example/room/K7Q',
    'K7Q4MX or B8R5NY',
    'where is the code?',
  ])('is not guessed from %j', (typed) => {
    expect(findJoinCode(typed)).toBeNull();
  });

  test('an assignment’s link opens the assignment', async () => {
    render(JoinForm, { name: '', code: '' });
    const code = screen.getByLabelText('Room or class code');
    expect(code.hasAttribute('maxlength')).toBe(false);
    await type(code, 'Homework: https://paxos.example/class/K7Q4MX/assignment/2.');
    await fireEvent.click(screen.getByRole('button', { name: 'Join' }));
    expect(goToAssignment.mock.calls).toEqual([['K7Q4MX', '2']]);
  });
});

test.each([
  ['Russian', { key: 'о', code: 'KeyJ' }, { type: 'ten', by: -1 }],
  ['Russian with Caps Lock', { key: 'Д', code: 'KeyL' }, { type: 'ten', by: 1 }],
  ['Russian with Shift', { key: 'Ю', code: 'Period', shiftKey: true }, { type: 'speed', by: 1 }],
  ['Greek', { key: 'κ', code: 'KeyK' }, { type: 'toggle' }],
  ['Hebrew', { key: 'מ', code: 'KeyN' }, { type: 'moment', by: 1 }],
  ['Arabic', { key: 'لا', code: 'KeyB' }, { type: 'rejoin' }],
  ['Arabic with Shift', { key: '؟', code: 'Slash', shiftKey: true }, { type: 'keys' }],
  ['Persian', { key: '۵', code: 'Digit5' }, { type: 'tenth', tenth: 5 }],
  ['Thai', { key: '่', code: 'KeyJ' }, { type: 'ten', by: -1 }],
  ['full-width', { key: 'ｌ', code: 'KeyL' }, { type: 'ten', by: 1 }],
  ['Dvorak’s J', { key: 'j', code: 'KeyC' }, { type: 'ten', by: -1 }],
  ['Dvorak’s H', { key: 'h', code: 'KeyJ' }, null],
  ['AZERTY’s 2', { key: '2', code: 'Digit2', shiftKey: true }, { type: 'tenth', tenth: 2 }],
  ['AZERTY’s §', { key: '§', code: 'Slash', shiftKey: true }, null],
  ['Turkish F’s Ç', { key: 'ç', code: 'KeyB' }, null],
  ['a composition', { key: 'j', code: 'KeyJ', isComposing: true }, null],
])('replay shortcuts map a key press to the right action, or none, across keyboard layouts: %s', (_, press, order) => {
  expect(shortcutOf(new KeyboardEvent('keydown', press))).toEqual(order);
});
