/** A lesson being edited. Its JSON text is the source of truth, and the form edits that text. */
import * as v from 'valibot';
import { offsetOf, rangeOfPath, valueAtPath, withAt, type TextRange } from '#client/learning/lessons/json-text.ts';
import { parseJson } from '#shared/files/parse-json.ts';
import type { EditableSettings } from '#client/game/room/settings/settings-editor.svelte.ts';
import { CALM_VALLEY } from '#shared/engine/game/network.ts';
import { armies, span } from '#shared/engine/game/schemas.ts';
import { MAX_ARMIES, proposersOf } from '#shared/engine/game/seats.ts';
import type { LessonFault } from '#shared/learning/lessons/fault.ts';
import { dryRun } from '#shared/protocols/paxos/lessons/files/dry-run.ts';
import { time, valley } from '#shared/protocols/paxos/play/command-schemas.ts';
import { ROOM_DEFAULTS, type RoomSettings } from '#shared/protocols/paxos/play/room-settings.ts';
import type { SceneLesson } from '#shared/protocols/paxos/lessons/lesson.ts';
import { lessonFaultWords } from '#client/ui/words/lesson-faults.ts';
import { parseLesson } from '#shared/protocols/paxos/lessons/files/parse.ts';

export class EditedLesson implements EditableSettings {
  readonly #text: () => string;
  readonly #write: (text: string) => void;
  readonly #checked = $derived.by(() => parseLesson(this.#text()));
  readonly #value = $derived.by(() => {
    const parsed = parseJson(this.#text());
    return parsed.ok ? parsed.value : null;
  });
  readonly #faults = $derived.by(() => {
    const checked = this.#checked;
    if (!checked.ok) return checked.faults;
    return 'scene' in checked.lesson ? dryRun(checked.lesson as SceneLesson) : [];
  });
  readonly #settings = $derived.by(() => this.#readSettings());

  constructor(text: () => string, write: (text: string) => void) {
    this.#text = text;
    this.#write = write;
  }

  get text(): string {
    return this.#text();
  }

  set text(text: string) {
    this.#write(text);
  }

  get lesson() {
    return this.#checked.ok ? this.#checked.lesson : null;
  }

  /** The errors of an invalid lesson, or the warnings from rehearsing a valid one. */
  get faults(): readonly LessonFault[] {
    return this.#faults;
  }

  get hasPaxos(): boolean {
    return this.at('letters') !== 'announcements';
  }

  get freshStep(): { readonly do: string; readonly by: unknown } {
    return { do: this.hasPaxos ? 'prepare' : 'confirm', by: this.at('scene.officers.0') ?? 'P1' };
  }

  /** The text is a JSON object, so the form can show it. */
  get isForm(): boolean {
    return typeof this.#value === 'object' && this.#value !== null && !Array.isArray(this.#value);
  }

  at(path: string): unknown {
    return valueAtPath(this.#value, path);
  }

  textAt(path: string): string {
    const value = this.at(path);
    return typeof value === 'string' ? value : '';
  }

  listAt(path: string): readonly unknown[] {
    const value = this.at(path);
    return Array.isArray(value) ? value : [];
  }

  /** Undefined removes the value. */
  set(path: string, value: unknown): void {
    this.#write(withAt(this.#text(), path, value));
  }

  add(path: string, value: unknown): void {
    this.set(path, [...this.listAt(path), value]);
  }

  /** The fault message for exactly this path; null if there is none. */
  faultAt(path: string): string | null {
    const fault = this.faults.find((one) => one.path === path);
    return fault === undefined ? null : lessonFaultWords(fault);
  }

  /** The fault messages for this path and everything in it, each once. */
  faultsWithin(path: string): readonly string[] {
    const words = this.faults.filter((one) => `${one.path}.`.startsWith(`${path}.`)).map(lessonFaultWords);
    return words.filter((one, i) => words.indexOf(one) === i);
  }

  rangeOf({ code, path, params }: LessonFault): TextRange {
    if (code !== 'not-json') return path === '' ? { from: 0, to: 0 } : rangeOfPath(this.text, path);
    const from = offsetOf(this.text, Number(params['line']), Number(params['column']));
    return { from, to: from + 1 };
  }

  get settings(): RoomSettings {
    return this.#settings;
  }

  /** Settings that the form needs for rendering get valid defaults. Other invalid values show as no option selected. */
  #readSettings(): RoomSettings {
    const count = this.#validAt('armies', armies, MAX_ARMIES);
    const shown = this.#validAt('valley', valley, CALM_VALLEY);
    const pace = this.#validAt('pace', span, ROOM_DEFAULTS.pace);
    const rest = (this.#value ?? {}) as RoomSettings;
    return { ...rest, armies: count, valley: shown, wishes: this.#wishes(count), pace };
  }

  change(part: Partial<RoomSettings>): void {
    const wishes = part.armies === undefined ? {} : { wishes: this.#wishes(part.armies) };
    const changes = Object.entries({ ...part, ...wishes });
    this.#write(changes.reduce((text, [path, value]) => withAt(text, path, value), this.#text()));
  }

  changeValley(part: Partial<RoomSettings['valley']>): void {
    this.change({ valley: { ...this.settings.valley, ...part } });
  }

  #validAt<Value>(path: string, schema: v.GenericSchema<unknown, Value>, otherwise: Value): Value {
    const parsed = v.safeParse(schema, this.at(path));
    return parsed.success ? parsed.output : otherwise;
  }

  /** The officers' preferred times, one for each army. */
  #wishes(count: number): readonly string[] {
    return proposersOf(count).map((_, i) => {
      const wish = this.at(`wishes.${i}`);
      return v.is(time, wish) ? wish : (ROOM_DEFAULTS.wishes[i] ?? '06:00');
    });
  }
}
