import * as v from 'valibot';
import { selectableProtocols } from '../../engine/game/outline.ts';
import { checkFields, number } from '../../engine/game/schemas.ts';
import { sameName } from '../../engine/room/names.ts';
import type { BaseProtocols } from '../../full-protocol.ts';
import { calendarDay, checkDay } from '../base/calendar-day.ts';
import { homeworkSchemas } from '../homework/schemas.ts';
import { MAX_ASSIGNMENTS } from '../homework/homework.ts';
import { MAX_LESSONS } from '../meetings/lessons-part.ts';
import { HIGHEST_WEIGHT, LONGEST_COLUMN_TITLE, MAX_UPLOADS } from '../evidence/mark-pair.ts';
import { MARK_KINDS } from '../base/columns.ts';
import type { Material } from './material.ts';
import { LONGEST_TOPIC, MAX_DATES, MAX_MEETINGS } from '../meetings/meeting.ts';
import { LONGEST_SECTION } from '../base/sections.ts';
import { agendaSchema } from '../meetings/steps/table.ts';
import { tidyLine } from '../base/tidy-line.ts';

/** The length is checked first, so that a huge list is refused at once. */
const list = <Item>(item: v.GenericSchema<unknown, Item>, most: number) =>
  v.pipe(v.array(v.unknown()), v.maxLength(most), v.array(item) as v.GenericSchema<unknown[], Item[]>);

const positive = v.pipe(v.number(), v.finite(), v.gtValue(0));

const column = v.strictObject({
  title: tidyLine(LONGEST_COLUMN_TITLE),
  weight: v.pipe(positive, v.maxValue(HIGHEST_WEIGHT)),
  missingIsZero: v.boolean(),
  outOf: v.exactOptional(positive),
  leftOut: v.exactOptional(v.boolean()),
});

const weights = v.strictObject({
  gradeBy: v.picklist(MARK_KINDS),
  leftOutMeetings: list(v.pipe(number, v.maxValue(MAX_MEETINGS)), MAX_MEETINGS),
  columns: v.pipe(
    list(column, MAX_UPLOADS),
    checkFields((all) => {
      const repeated = all.findIndex(({ title }, at) => all.slice(0, at).some((other) => sameName(other.title, title)));
      return repeated === -1 ? null : [repeated, 'title'];
    }),
  ),
});

export function materialSchema<Time>(protocols: BaseProtocols, time: v.GenericSchema<unknown, Time>) {
  const { soundLesson, draft } = homeworkSchemas(protocols, time, number);
  const date = v.pipe(
    v.strictObject({ section: v.nullable(tidyLine(LONGEST_SECTION)), at: time, day: v.exactOptional(calendarDay) }),
    checkDay(),
  );
  const meeting = v.strictObject({
    topic: v.nullable(tidyLine(LONGEST_TOPIC)),
    protocol: v.picklist(selectableProtocols(protocols).map(({ outline }) => outline.id)),
    steps: agendaSchema(protocols),
    dates: v.exactOptional(list(date, MAX_DATES)),
  });
  return v.strictObject({
    name: v.exactOptional(tidyLine(LONGEST_TOPIC)),
    start: v.exactOptional(time),
    lessons: list(soundLesson, MAX_LESSONS),
    meetings: list(meeting, MAX_MEETINGS),
    homework: list(draft, MAX_ASSIGNMENTS),
    weights: v.exactOptional(weights),
  }) as v.GenericSchema<unknown, Material<Time>>;
}
