/**
 * A rehearsal is a separate class, so that its simulated students never appear among the real ones. The server knows that it
 * is a rehearsal. Only this browser knows which class it rehearses.
 */
import type { RehearsalStatus } from '#shared/class/people/types.ts';
import type { MeetingStep } from '#shared/class/meetings/agenda/agenda.ts';
import { withoutDebriefs } from '#shared/class/meetings/agenda/borrowed-time.ts';
import type { Outline } from '#shared/engine/game/outline.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import { forget, recall, remember } from '#client/platform/browser/storage.ts';
import { rehearsedMeeting, rehearsedSteps } from '../unsaved-agenda.ts';
import type { Credential } from '#client/platform/net/credentials.ts';
import { forgetOwnClass, recallOwnClass } from '#client/accounts/instructor-credentials.ts';
import { openClass } from '../../people/access/open-class.ts';
import { askOnce } from '#client/platform/net/ask-once.ts';
import { newToken } from '#client/platform/net/new-token.ts';
import { openSocket } from '#client/platform/net/open-socket.ts';
import type { Reply } from '#client/platform/net/response.ts';
import { currentKey } from '../meeting-list.ts';
import { traitsOf } from '#shared/class/meetings/agenda/step-traits.ts';

const RENEW_MS = 2000;
/** A silent tab counts as crashed after this long. A background tab may run its timers only once a minute. */
const CRASH_MS = 90_000;
/** A grace period that keeps the projector on the rehearsal while the dashboard reloads. */
const RELOAD_MS = 3000;

export function rehearsedIn(code: string): string | null {
  return recall(`rehearsal/${code}`);
}

/** Rehearsals that were started by earlier releases are known only to their browser. */
export function rehearsalOf({
  code,
  rehearsal,
}: Pick<DashboardView, 'code' | 'rehearsal'>): RehearsalStatus | undefined {
  return rehearsal ?? (rehearsedIn(code) === null ? undefined : 'on');
}

/** The step that a demo shows: the first with games, or else the first puzzle. Null if the agenda has neither. */
export function demoStep(steps: readonly MeetingStep[]): number | null {
  const step = steps.find((one) => traitsOf(one).games !== null) ?? steps.find((one) => traitsOf(one).hasPuzzle);
  return step === undefined ? null : steps.indexOf(step);
}

export async function openRehearsal(
  outline: Outline,
  view: DashboardView,
  password: string,
): Promise<Reply<'openClass'>> {
  const { code: real, agenda, settings } = view;
  const steps = withoutDebriefs(agenda.steps);
  const reply = await openClass(password, {
    plan: [...steps],
    settings: { ...settings, room: defaultSettings(outline) },
    rehearsal: true,
  });
  if (!reply.ok) return reply;
  remember(`rehearsal/${reply.code}`, real);
  rehearsedSteps(reply.code).value = steps;
  rehearsedMeeting(reply.code).value = currentKey(view);
  forgetOwnClass(reply.code);
  const named = view.lessons.filter(({ id }) => agenda.steps.some((step) => 'lesson' in step && step.lesson === id));
  const own = recallOwnClass(real);
  for (const { id } of named) {
    const copied = own === null ? null : await copyLesson(id, own, reply);
    if (copied?.ok === false) return copied;
  }
  return reply;
}

async function copyLesson(id: string, from: Credential, to: Credential): Promise<Reply<'teach'>> {
  const asInstructor = <Result>({ code, token }: Credential, use: Parameters<typeof askOnce<Result>>[0]) =>
    askOnce(
      async (connection) => {
        const entered = await connection.request('enterClass', { code, token });
        return entered.ok ? use(connection) : entered;
      },
      openSocket(code, true),
    );
  const found = await asInstructor(from, (connection) => connection.request('lesson', { lesson: id }));
  if (!found.ok) return found;
  const command = { type: 'keep-lesson', lesson: found.lesson } as const;
  return asInstructor(to, (connection) => connection.request('teach', { id: newToken(), command }));
}

/** The rehearsal of this class whose dashboard is open in this browser. */
export function activeRehearsalOf(real: string): string | null {
  const [code = null, until] = recall(`rehearsing/${real}`)?.split(' ') ?? [];
  return Date.now() < Number(until) ? code : null;
}

/** Tells the projector to show this rehearsal, until the page closes or the returned function is called. */
export function projectRehearsal(code: string, real: string): () => void {
  const claim = (ms: number): void => void remember(`rehearsing/${real}`, `${code} ${Date.now() + ms}`);
  // Of two rehearsals, the projector shows the one that was opened last.
  const isOurs = (): boolean => (activeRehearsalOf(real) ?? code) === code;
  const renew = (ms: number) => (): void => {
    if (isOurs()) claim(ms);
  };
  claim(CRASH_MS);
  const timer = setInterval(renew(CRASH_MS), RENEW_MS);
  const leave = renew(RELOAD_MS);
  addEventListener('pagehide', leave);
  return () => {
    clearInterval(timer);
    removeEventListener('pagehide', leave);
    if (isOurs()) forget(`rehearsing/${real}`);
  };
}

/** The class that the projector at this address shows: its real class, or the rehearsal that is running instead. */
export function projectedClass(own: Credential): Credential {
  const real = rehearsedIn(own.code) ?? own.code;
  return recallOwnClass(activeRehearsalOf(real) ?? real) ?? own;
}
