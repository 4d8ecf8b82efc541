/** The games that the page `side-by-side` compares: the student's own if they went as the lessons tell, or else the bots'. */
import { RAID_LESSONS } from '../../../shared/learning/course/course.ts';
import { recall, remember } from '../../platform/browser/storage.ts';

export const isHalfOfRaid = (lesson: string | null): boolean => RAID_LESSONS.some((id) => id === lesson);

export function keepRaid(lesson: string, record: string): void {
  remember(`raid:${lesson}`, record);
}

export const keptRaid = (lesson: string): string | null => recall(`raid:${lesson}`);
