/** The debrief that a recap's moments go into: the next step if a sitting is on, or else the start of the next meeting. */
import { digestOf } from '#shared/class/base/digest.ts';
import {
  AGENDA_LIMITS,
  minutesOf,
  momentsOfStep,
  type GameMoment,
  type MeetingStep,
} from '#shared/class/meetings/agenda/agenda.ts';
import type { MeetingSummary } from '#shared/class/meetings/meeting.ts';
import type { Sitting } from '#shared/class/base/sections.ts';
import {
  debriefIndex,
  NOT_BEGUN,
  withDebrief,
  withMoment,
  type Progress,
} from '#shared/class/meetings/discussion/debrief-steps.ts';
import { isSameMoment } from '#shared/class/meetings/discussion/open-discussion.ts';
import { protocolIdOf, protocolIn } from '#shared/engine/game/protocol-id.ts';
import { oneAtATime } from '#shared/host/base/one-at-a-time.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import { LiveQuery } from '../../base/fetched.svelte.ts';
import { newId } from '#client/platform/net/new-id.ts';
import { withRetry } from '#client/platform/net/retry-when-busy.ts';
import { isMeetingLive, nearestAgenda } from '../../meetings/meeting-list.ts';
import { meetingDue } from '../../people/sections/sections.ts';
import { sittingsSoFar } from '../../meetings/term.ts';
import type { ClassModel } from '../../base/class-model.svelte.ts';
import { classProtocols } from '../../base/class-protocols.ts';
import type { MeetingView } from '#shared/wire/meeting-view.ts';

/** A sitting that the instructor never ended is over once its step is this overdue. */
const OVERDUE_MINUTES = 60;

function isSittingOn(view: DashboardView): boolean {
  const { steps, at, elapsed } = view.agenda;
  return isMeetingLive(view) && (elapsed ?? 0) < ((steps[at]?.minutes ?? 0) + OVERDUE_MINUTES) * 60_000;
}

export class Debrief {
  readonly #protocols = classProtocols();
  readonly #inTurn = oneAtATime();
  readonly #model: ClassModel;
  readonly #viewOf: () => DashboardView;
  readonly #played: Sitting;
  readonly #next: LiveQuery<{ readonly ok: true; readonly meeting: MeetingView }>;
  /** The meeting that the first moment added, until the view has it. */
  #added: string | null = null;

  /** Call it during component initialisation. `played`: the recap's sitting. */
  constructor(model: ClassModel, viewOf: () => DashboardView, played: Sitting) {
    this.#model = model;
    this.#viewOf = viewOf;
    this.#played = played;
    const isFetched = (): boolean => this.isOffered && !this.#isCurrent && model.status.state === 'online';
    this.#next = new LiveQuery(
      () => model.request('meeting', { meeting: this.#target?.key ?? this.meeting }),
      () => (isFetched() && this.#target ? `${this.#target.key} ${viewOf().planEdits}` : null),
    );
  }

  /** A sitting is on that may see the recap's games. */
  get isNow(): boolean {
    const view = this.#viewOf();
    const section = view.sittings?.at(-1)?.section ?? null;
    return isSittingOn(view) && (section === null || [null, section].includes(this.#played.section));
  }

  /** The number of the meeting that has the debrief. */
  get meeting(): number {
    const view = this.#viewOf();
    if (this.isNow) return view.meeting;
    return Math.max(this.#played.meeting + 1, meetingDue(sittingsSoFar(view), this.#played.section));
  }

  /** A meeting is about one protocol, so it can't discuss another's games. */
  get isOffered(): boolean {
    const protocol = this.#protocol;
    return this.#model.may('co-instructor') && (this.#target?.protocol ?? protocol) === protocol;
  }

  /** The debrief as the class has it. */
  get #step(): MeetingStep | undefined {
    const steps = this.#isCurrent ? this.#viewOf().agenda.steps : (this.#next.answer?.meeting.steps ?? []);
    return this.isOffered ? steps[debriefIndex(steps, this.#progress)] : undefined;
  }

  readonly #stored = $derived.by(() => JSON.stringify(momentsOfStep(this.#step)));

  /** 0 until the class has the debrief, and in a meeting without time limits. */
  get minutes(): number {
    return this.#step?.minutes ?? 0;
  }

  /** Where the debrief is in the sitting that is on. It is over once its last answer has been revealed. */
  get when(): 'next' | 'later' | 'now' | 'over' {
    const { agenda, discussion } = this.#viewOf();
    const index = debriefIndex(agenda.steps, agenda);
    if (index !== agenda.at) return index > agenda.at + 1 ? 'later' : 'next';
    return discussion?.stage === 'revealed' && !discussion.hasMore ? 'over' : 'now';
  }

  /** A tick shows at once. It is derived from text, so that an unrelated change to the class doesn't undo it. */
  moments = $derived(JSON.parse(this.#stored) as readonly GameMoment[]);

  has(moment: GameMoment): boolean {
    return this.moments.some((one) => isSameMoment(one, moment));
  }

  get isFull(): boolean {
    return this.moments.length >= AGENDA_LIMITS.moments;
  }

  async include(moment: GameMoment, isIn: boolean): Promise<void> {
    this.moments = withMoment(this.moments, moment, isIn);
    const isSaved = await this.#inTurn(() => this.#save((moments) => withMoment(moments, moment, isIn)));
    if (!isSaved) this.moments = JSON.parse(this.#stored) as readonly GameMoment[];
  }

  /** Goes to the debrief, unless that would end the games that are being played. */
  async showNow(): Promise<void> {
    await this.#inTurn(() => Promise.resolve());
    const { agenda } = this.#viewOf();
    const { steps, at, games } = agenda;
    const to = debriefIndex(steps, agenda);
    if (to > at && games !== 'on') await this.#model.teach({ type: 'go', from: at, to });
  }

  get #protocol(): string {
    const view = this.#viewOf();
    return view.meetings[this.#played.meeting - 1]?.protocol ?? protocolIdOf(view.settings.room);
  }

  get #target(): MeetingSummary | undefined {
    return this.#viewOf().meetings[this.meeting - 1];
  }

  get #isCurrent(): boolean {
    return this.meeting === this.#viewOf().meeting;
  }

  get #progress(): Progress {
    return this.isNow ? this.#viewOf().agenda : NOT_BEGUN;
  }

  /** It reads the agenda afresh, because the view may not have the last change yet. */
  async #save(change: (moments: readonly GameMoment[]) => readonly GameMoment[]): Promise<boolean> {
    const model = this.#model;
    const meeting = this.#target?.key ?? this.#added ?? (await this.#addMeeting());
    const reply = meeting === null ? null : await withRetry(() => model.request('meeting', { meeting }));
    if (meeting === null || !reply?.ok) return false;
    const before = reply.meeting.steps;
    const steps = withDebrief(before, this.#progress, change, newId);
    return (await model.teach({ type: 'set-steps', meeting, replaces: digestOf(before), steps })) === null;
  }

  async #addMeeting(): Promise<string | null> {
    const { agenda, meetings } = this.#viewOf();
    const protocol = this.#protocol;
    const steps = nearestAgenda(protocolIn(this.#protocols, { protocol }).outline, minutesOf(agenda.steps), meetings);
    const id = newId();
    if ((await this.#model.teach({ type: 'add-meeting', id, topic: null, protocol, steps })) === null) this.#added = id;
    return this.#added;
  }
}
