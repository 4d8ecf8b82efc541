/** A course in a learning management system (LMS), to which a class is connected by LTI 1.3 (ADR 75). */
import type { CampusUser } from '../base/people.ts';
import type { StudentRecord } from '../people/records/records.ts';

/** What leads a student from the class's code to the course. */
export interface CourseEntrance {
  readonly title: string;
  /** The LMS's name, such as Moodle. Missing if it hasn't said. */
  readonly lms?: string | undefined;
  /** The address of the activity that opens the class. Missing until a launch from Moodle or the instructor has given it. */
  readonly address?: string | undefined;
}

export interface Course extends CourseEntrance {
  /** A hash of the platform, the deployment and the context. A copy of a course has another. */
  readonly key: string;
  /** The id of the platform's registration. */
  readonly platform: string;
  /** The addresses of its roster and of its gradebook's columns. Null if the platform doesn't offer that service. */
  readonly membersUrl: string | null;
  readonly columnsUrl: string | null;
}

/** One of the course's teachers, who waits for the class's owner to approve them. */
export type WaitingTeacher = Pick<CampusUser, 'person' | 'name' | 'label'>;

/** A roster entry's `lmsId`. A `sub` is unique only within its platform. */
export const lmsIdOf = (platform: string, sub: string): string => `${platform}:${sub}`;

export const subOf = (lmsId: string): string => lmsId.slice(lmsId.indexOf(':') + 1);

/** The account in this platform of a student on the roster. */
export function lmsAccountOf({ listed, parts }: StudentRecord, platform: string): string | null {
  const ids = listed === null ? [] : parts.flatMap(({ entry }) => entry?.lmsId ?? []);
  return ids.find((id) => id.startsWith(lmsIdOf(platform, ''))) ?? null;
}
