import type { NamedStudent } from '#shared/wire/lms-view.ts';
import { m } from '#messages';
import { withIdentifier } from '../../ui/words/identities.ts';

export const studentLabel = (student: NamedStudent): string =>
  withIdentifier(student.name ?? m.room_nameless(), student);
