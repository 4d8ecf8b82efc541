/** The games that the page `side-by-side` compares: the student's own if they went as the lessons tell, or else the bots'. */
import { RAID_LESSONS } from '#shared/learning/course/course.ts';
import { recall, remember } from '../../platform/browser/storage.ts';

export const isComparedLesson = (lesson: string | null): boolean => RAID_LESSONS.some((id) => id === lesson);

export function rememberRaidRecord(lesson: string, record: string): void {
  remember(`raid:${lesson}`, record);
}

export const recallRaidRecord = (lesson: string): string | null => recall(`raid:${lesson}`);
