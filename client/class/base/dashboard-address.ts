/** Stores the current tab and the open room, meeting or column in the URL, so they survive a reload and Back. */
import { goBack, queryParam, setTabQuery } from '../../platform/browser/navigation.ts';
import { RECAP_FIELDS } from './recap-path.ts';
import type { MeetingKey } from '#shared/class/meetings/meeting.ts';

export const TABS = ['teach', 'meetings', 'students', 'marks', 'settings'] as const;
export type DashboardTab = (typeof TABS)[number];

/** Maps tab names from earlier releases, which bookmarks may still use, to current tabs. Other names open the first tab. */
const FORMER_TABS = new Map<string | null, DashboardTab>([
  ['people', 'students'],
  ['lessons', 'meetings'],
  ['sessions', 'meetings'],
]);

const meetingField = (key: MeetingKey | null): { readonly meeting?: string } =>
  key === null ? {} : { meeting: String(key) };

const detailsField = (on: boolean): { readonly details?: string } => (on ? { details: '1' } : {});

export interface DebriefTarget {
  readonly session: string;
  /** Null for the whole class. */
  readonly room: string | null;
}

interface StudentsTarget {
  /** `needs-work`, `review`, a concept's id (who needs work on it), `meeting_2` (who missed it) or `homework_2` (who hasn't finished it). */
  readonly filter?: string | null;
  readonly student?: string | null;
  /** The section that the tab opens on. */
  readonly section?: string | null;
}

/** Opens the Students tab on the roster's preview, instead of the table. */
export const ROSTER_QUERY = { tab: 'students', show: 'roster' } as const;

export class DashboardAddress {
  readonly #code: string;
  /** True if the latest browser history entry was made by opening a room from the board. */
  #entered = false;

  constructor(code: string) {
    this.#code = code;
  }

  get tab(): DashboardTab {
    const named = queryParam('tab');
    return TABS.find((tab) => tab === named) ?? FORMER_TABS.get(named) ?? TABS[0];
  }

  /** Changing the tab keeps the open room open. */
  set tab(tab: DashboardTab) {
    this.#show(tab, this.room);
  }

  /** The Teach tab shows the seating in place of the current step. */
  get showsSeating(): boolean {
    return queryParam('tab') === 'seats';
  }

  get room(): string | null {
    return queryParam('room');
  }

  /** Back returns to the board, even after the user has stepped from room to room. */
  set room(room: string | null) {
    if (room === null && this.#entered) {
      this.#entered = false;
      void goBack();
      return;
    }
    const enters = room !== null && this.room === null;
    if (enters) this.#enter();
    this.#show(this.tab, room, !enters);
  }

  get meeting(): MeetingKey | null {
    const key = queryParam('meeting');
    return key !== null && /^\d{1,9}$/.test(key) ? Number(key) : key;
  }

  /** Null shows the list. */
  openMeeting(key: MeetingKey | null, atDetails = false): Promise<unknown> {
    return setTabQuery(this.#code, { tab: 'meetings', ...meetingField(key), ...detailsField(atDetails) }, false);
  }

  /** The sitting whose recap is open. Null for the meeting's latest. */
  get sitting(): number | null {
    return Number(/^\d{1,9}$/.exec(queryParam('sitting') ?? '')?.[0]) || null;
  }

  /** The section whose sitting or students a link asks for. */
  get section(): string | null {
    return queryParam('section');
  }

  openSitting(sitting: number): void {
    this.#show('meetings', null, true, { ...meetingField(this.meeting), sitting: String(sitting) });
  }

  /** The open meeting shows its agenda and results instead of its recap. */
  get showsDetails(): boolean {
    return queryParam('details') !== null;
  }

  set showsDetails(on: boolean) {
    this.#show('meetings', null, true, { ...this.#openMeeting, ...detailsField(on) });
  }

  get #openMeeting(): Readonly<Record<string, string>> {
    const fields = ['meeting', 'section', 'sitting', ...RECAP_FIELDS].map((name) => [name, queryParam(name)] as const);
    return Object.fromEntries(fields.flatMap(([name, value]) => (value === null ? [] : [[name, value]])));
  }

  /** The id of the gradebook's column that is open on the Marks tab. */
  get column(): string | null {
    return queryParam('column');
  }

  /** Goes to the Marks tab from any other. Null shows the whole gradebook. */
  set column(column: string | null) {
    void setTabQuery(this.#code, { tab: 'marks', ...(column !== null && { column }) }, false);
  }

  /** The record of the student who is open on the Students tab. */
  get student(): string | null {
    return queryParam('student');
  }

  /** Which students the Students tab lists. Null lists everyone. */
  get filter(): string | null {
    return queryParam('show');
  }

  /** Goes to the Students tab from any other. Within it, Back skips the filters and students that were tried. */
  showStudents({ filter = null, student = null, section = null }: StudentsTarget = {}): void {
    const query = { tab: 'students', ...(filter !== null && { show: filter }), ...(student !== null && { student }) };
    void setTabQuery(this.#code, { ...query, ...(section !== null && { section }) }, this.tab === 'students');
  }

  /** Shows the class's current step, closing the room, seating or debrief that covers it. */
  showStep(): void {
    this.#show('teach', null);
  }

  /** The debrief presented from this page. Its audience is the open room, or else the whole class. */
  get debrief(): DebriefTarget | null {
    const session = queryParam('debrief');
    return session === null ? null : { session, room: this.tab === 'teach' ? this.room : null };
  }

  lead(session: string): void {
    this.#show(this.tab, this.room, false, { ...this.#openMeeting, debrief: session });
  }

  leadNoMore(): void {
    this.#show(this.tab, this.room, true, this.#openMeeting);
  }

  #enter(): void {
    this.#entered = true;
    addEventListener('popstate', () => (this.#entered = false), { once: true });
  }

  #show(tab: DashboardTab, room: string | null, replace = true, more: Readonly<Record<string, string>> = {}): void {
    void setTabQuery(this.#code, { ...(tab !== TABS[0] && { tab }), ...(room !== null && { room }), ...more }, replace);
  }
}
