import { afterEach, expect, test, vi } from 'vitest';
import { classLinksIn } from '#client/class/base/class-links.ts';
import {
  firstDay,
  heldMeetingTime,
  inLocalTime,
  shiftDatesTo,
  suggestedDay,
  meetingTimeOf,
  rescheduleFrom,
} from '#client/class/base/dates.ts';
import { localTime } from '#client/platform/browser/local-time.ts';

afterEach(() => vi.unstubAllEnvs());

test.each([
  ['America/New_York', '2026-09-07T10:00-04:00', '2026-11-15T23:59-05:00', '2027-01-11', '2027-03-21T23:59-04:00'],
  ['Europe/London', '2027-01-11T23:30Z', '2027-04-05T00:00+01:00', '2027-09-27', '2027-12-20T00:00Z'],
  ['Australia/Lord_Howe', '2027-03-01T09:00+11:00', '2027-03-05T17:00+11:00', '2027-07-26', '2027-07-30T17:00+10:30'],
  // That night has no 02:30.
  ['America/New_York', '2026-09-07T10:00-04:00', '2026-09-13T02:30-04:00', '2027-03-08', '2027-03-14T03:30-04:00'],
])('in %s, a deadline keeps its time of day across daylight saving', (zone, start, until, day, expected) => {
  vi.stubEnv('TZ', zone);
  const saved = inLocalTime({
    start: Date.parse(start),
    meetings: [],
    homework: [{ until: Date.parse(until) }, { until: null }],
  });
  expect(shiftDatesTo(saved, day).homework).toEqual([{ until: Date.parse(expected) }, { until: null }]);
});

test('without meetings, a class’s first day is that of its earliest deadline', () => {
  expect(firstDay({ meetings: [], homework: [{ until: '2027-02-01T09:00' }, { until: '2027-01-04T09:00' }] })).toBe(
    '2027-01-04',
  );
  expect(firstDay({ meetings: [], homework: [{ until: null }] })).toBeNull();
});

test('the suggested start is the same weekday, and not in the past', () => {
  const now = Date.parse('2026-12-30T12:00');
  expect([suggestedDay('2026-09-07', now), suggestedDay('2027-09-06', now)]).toEqual(['2027-01-04', '2027-09-06']);
});

test('copying a class shifts all sections’ dates equally, so that the earliest meeting falls on the new start date', () => {
  vi.stubEnv('TZ', 'Europe/London');
  const dates = (...days) => ({ dates: days.map((day, i) => ({ section: `Lab ${i}`, at: `${day}T12:00` })) });
  const meetings = [dates('2027-01-14', '2027-01-11'), {}, dates('2027-04-01')];
  const moved = inLocalTime(shiftDatesTo({ start: '2027-01-02T09:00', meetings, homework: [] }, '2027-09-27'));
  expect(moved.meetings).toEqual([dates('2027-09-30', '2027-09-27'), {}, dates('2027-12-16')]);
  expect(moved.start).toBe('2027-09-27T12:00');
});

/** Mondays at noon in Los Angeles, before and after its clocks go forward. */
const MONDAYS = [
  { section: null, at: Date.parse('2027-03-08T12:00-08:00'), day: '2027-03-08' },
  { section: null, at: Date.parse('2027-03-15T12:00-07:00'), day: '2027-03-15' },
];
const ZONES = ['Asia/Shanghai', 'America/Los_Angeles', 'Pacific/Kiritimati', 'Pacific/Pago_Pago', 'America/Santiago'];
const shown = (at: number): string => localTime(at).slice(0, 10);

test.each(ZONES)('in %s, a meeting is shown, saved and copied on the day that was chosen for it', (zone) => {
  vi.stubEnv('TZ', zone);
  expect(MONDAYS.map(meetingTimeOf).map(shown)).toEqual(['2027-03-08', '2027-03-15']);
  expect(shown(heldMeetingTime(Date.parse('2027-03-08T18:30-08:00'), MONDAYS))).toBe('2027-03-08');

  const saved = inLocalTime({ meetings: MONDAYS.map((date) => ({ dates: [date] })), homework: [] });
  expect(saved.meetings[1].dates).toEqual([{ section: null, at: expect.stringMatching(/^2027-03-15T/) }]);
  expect(suggestedDay(firstDay(saved), Date.parse('2027-08-26T12:00Z'))).toBe('2027-08-30');
  const copied = shiftDatesTo(saved, '2027-08-30').meetings.flatMap(({ dates }) => dates);
  expect(copied.map(({ at, day }) => [shown(at), day])).toEqual([
    ['2027-08-30', '2027-08-30'],
    ['2027-09-06', '2027-09-06'],
  ]);
});

test.each(['Asia/Shanghai', 'America/Los_Angeles'])(
  'in %s, deadlines move to the new term by as many days as the meetings',
  (zone) => {
    vi.stubEnv('TZ', zone);
    const saved = inLocalTime({
      start: Date.parse('2027-03-01T10:00-08:00'),
      meetings: [{}, ...MONDAYS.map((date) => ({ dates: [date] }))],
      homework: ['2027-03-07T23:59-08:00', '2027-03-14T23:59-07:00'].map((time) => ({ until: Date.parse(time) })),
    });
    const { meetings, homework } = shiftDatesTo(saved, '2027-08-30');
    expect(meetings.slice(1).map(({ dates }) => dates[0].day)).toEqual(['2027-09-06', '2027-09-13']);
    expect(homework.map(({ until }) => localTime(until))).toEqual(['2027-09-05T23:59', '2027-09-12T23:59']);
  },
);

test('a meeting with no “day” field, or held off its planned day, is dated by its timestamp in the local time zone', () => {
  vi.stubEnv('TZ', 'Asia/Shanghai');
  const [{ at }] = MONDAYS;
  expect(meetingTimeOf({ section: null, at })).toBe(at);
  expect(shown(heldMeetingTime(Date.parse('2027-03-09T09:00-08:00'), MONDAYS))).toBe('2027-03-10');
});

test('a date’s `day` field in a file takes precedence over its timestamp', () => {
  const file = { meetings: [{ dates: [{ section: null, at: '2027-03-09T04:00', day: '2027-03-08' }] }], homework: [] };
  expect(firstDay(file)).toBe('2027-03-08');
  expect(shiftDatesTo(file, null).meetings[0].dates[0].day).toBe('2027-03-08');
});

test.each([
  ['fill an empty term', ['', '', ''], 0, '2027-03-22', ['2027-03-22', '2027-03-29', '2027-04-05']],
  [
    'keep their gaps',
    ['2027-01-04', '2027-01-11', '2027-01-14'],
    1,
    '2027-01-18',
    ['2027-01-04', '2027-01-18', '2027-01-21'],
  ],
  [
    'stay if they were entered first',
    ['', '2027-02-01', ''],
    0,
    '2027-01-04',
    ['2027-01-04', '2027-02-01', '2027-02-08'],
  ],
])('when one meeting’s date is set, the later dates %s', (_, days, index, day, expected) => {
  expect(rescheduleFrom(days, index, day)).toEqual(expected);
});

test.each([
  [
    'Do [this](https://armies.example.edu/x/class/PB2QNH/assignment/2).',
    ['https://armies.example.edu/x/class/PB2QNH/assignment/2'],
  ],
  ['Open localhost:3000/class/abc234, then wait', ['localhost:3000/class/abc234']],
  ['[Marks](/desk/PB2QNH?tab=marks)', ['/desk/PB2QNH']],
  ['The code is pb2 qnh.', ['pb2 qnh']],
  ['See https://example.edu/class/syllabus and https://armies.example.edu/lab', []],
])('copying a class finds any class links and codes in the text %j', (text, expected) => {
  const material = {
    meetings: [{ steps: [] }, { steps: [{ kind: 'arrive' }, { kind: 'slides', slides: ['Hello', text] }] }],
    homework: [{ title: 'Quiz', task: { questions: [{ explanation: text }] } }],
    lessons: [],
  };
  const at = (place) => expected.map((link) => ({ place, text: link }));
  expect(classLinksIn(material, 'PB2QNH')).toEqual([
    ...at({ meeting: 2, step: 2 }),
    ...at({ homework: 1, title: 'Quiz' }),
  ]);
});
