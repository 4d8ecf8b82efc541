import { OWNER, type Teacher, type TeamRole } from '#shared/class/people/team.ts';
import type { TeacherId } from '#shared/class/base/people.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import { m } from '#messages';

const ROLES: Readonly<Record<TeamRole, () => string>> = {
  assistant: m.team_assistant,
  marker: m.team_marker,
  'co-instructor': m.team_co_instructor,
  owner: m.team_owner,
};

export function positionWords({ role, sections }: Omit<Teacher, 'id'>): string {
  return [ROLES[role](), ...(sections === null ? [] : [sections.join(m.list_comma())])].join(' · ');
}

export function teacherName({ team }: Pick<DashboardView, 'team'>, id: TeacherId): string {
  return id === OWNER.id ? m.team_owner() : (team?.find((one) => one.id === id)?.name ?? m.team_former());
}
