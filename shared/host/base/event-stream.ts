/** One log in memory. A decision changes `pending` at once. Viewers see `durable`, updated at each commit. */
import type { Append } from './store.ts';

export interface StreamLength {
  readonly stream: string;
  readonly length: number;
}

export interface StreamOptions<State, Event, Shown> {
  readonly name: string;
  /** The state folded from the stored lines, and the number of those lines. */
  readonly state: State;
  readonly length: number;
  readonly evolve: (state: State, event: Event) => State;
  /** Derives the shown value from a state and the value `before`. It runs at each commit, as states change in place. */
  readonly show: (state: State, before: Shown | null) => Shown;
}

export class EventStream<State, Event extends object, Shown = State> {
  readonly #name: string;
  readonly #evolve: (state: State, event: Event) => State;
  readonly #show: (state: State, before: Shown | null) => Shown;
  #pending: State;
  #committing: Shown;
  #durable: Shown;
  /** The number of lines that are durable or being committed. */
  #length: number;
  #lines: string[] = [];
  #commands: string[] = [];
  #gathered = 0;

  constructor({ name, state, length, evolve, show }: StreamOptions<State, Event, Shown>) {
    this.#name = name;
    this.#evolve = evolve;
    this.#show = show;
    this.#pending = state;
    this.#length = length;
    this.#committing = show(state, null);
    this.#durable = this.#committing;
  }

  get pending(): State {
    return this.#pending;
  }

  get durable(): Shown {
    return this.#durable;
  }

  /** Its name in the store, and the number of its lines that are durable or being committed. */
  get held(): StreamLength {
    return { stream: this.#name, length: this.#length };
  }

  /** Characters that were added since the last commit. */
  get gathered(): number {
    return this.#gathered;
  }

  /** `line` is the event's JSON, if the caller already has it. */
  add(event: Event, line = JSON.stringify(event)): void {
    this.#pending = this.#evolve(this.#pending, event);
    this.#push(line);
  }

  /** Adds a line that is not an event: the header of a session. */
  begin(header: object): void {
    this.#push(JSON.stringify(header));
  }

  /** Records a command id with the events added since the last commit. */
  note(command: string): void {
    this.#commands.push(command);
    this.#gathered += command.length;
  }

  /** Takes the lines added since the last commit. */
  take(): readonly Append[] {
    this.#committing = this.#show(this.#pending, this.#committing);
    if (this.#lines.length === 0) return [];
    const append: Append = {
      stream: this.#name,
      after: this.#length,
      lines: this.#lines,
      commands: this.#commands,
    };
    this.#length += this.#lines.length;
    this.#lines = [];
    this.#commands = [];
    this.#gathered = 0;
    return [append];
  }

  /** Marks the last taken lines as durable. */
  publish(): void {
    this.#durable = this.#committing;
  }

  /** Transforms the pending and the shown states without an event. States that were one object remain one object. */
  replace(this: EventStream<State, Event>, change: (state: State) => State): void {
    const committing = change(this.#committing);
    this.#durable = this.#durable === this.#committing ? committing : change(this.#durable);
    this.#pending = this.#pending === this.#committing ? committing : change(this.#pending);
    this.#committing = committing;
  }

  #push(line: string): void {
    this.#lines.push(line);
    this.#gathered += line.length;
  }
}
