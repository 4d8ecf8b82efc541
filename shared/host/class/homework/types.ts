/** What the code for a class's homework is given by the whole. */
import type { HomeworkState, HomeworkInternalCommand, HomeworkEvent } from '#shared/class/homework/types.ts';
import type { ClassLog } from '../base/log.ts';
import type { MeetingsInternalCommand } from '#shared/class/meetings/types.ts';

export type HomeworkLog = ClassLog<HomeworkState, HomeworkEvent, MeetingsInternalCommand | HomeworkInternalCommand>;
