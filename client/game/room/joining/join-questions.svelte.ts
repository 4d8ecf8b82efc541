/** The questions that the server may ask before it lets somebody in, and the answers given so far. */
import type { SelfIdentification } from '#shared/class/people/roster/identify.ts';
import type { Failure } from '#client/platform/net/retry-when-busy.ts';

const QUESTIONS = ['which-student', 'name-taken', 'ask-host'] as const;

/** A class's questions about a PIN, which have a screen of their own. */
const PIN_QUESTIONS = ['choose-pin', 'enter-pin', 'no-pin'] as const;

export type PinQuestion = (typeof PIN_QUESTIONS)[number];

export const pinQuestionIn = ({ code }: Failure): PinQuestion | null =>
  PIN_QUESTIONS.find((one) => one === code) ?? null;

export type JoinAnswer = Omit<SelfIdentification, 'name'>;

interface Question {
  readonly code: (typeof QUESTIONS)[number];
  /** The names of those whom this person may be. */
  readonly names: readonly string[];
}

export class JoinQuestions {
  identifier = $state('');
  /** The last identifier was missing or wrong. */
  fault = $state<'missing' | 'wrong' | null>(null);
  said = $state.raw<SelfIdentification>({ name: '' });
  /** True while a request for admission waits for an answer. The user has nothing to do meanwhile. */
  isWaiting = $state(false);
  #question = $state.raw<Question | null>(null);
  readonly #name: () => string;

  /** `name`: the text in the name field. */
  constructor(name: () => string) {
    this.#name = name;
  }

  /** The server's current question. Null once the name has been edited. */
  get current(): Question | null {
    return this.said.name === this.#name() ? this.#question : null;
  }

  /** The id of the field that needs attention after a refusal. */
  get field(): string {
    return this.current?.code === 'which-student' ? 'identifier' : 'name';
  }

  /** The next introduction to send. It keeps the identifier as long as the name stays the same. */
  introduce(answer: JoinAnswer = {}): SelfIdentification {
    const asked = this.current?.code;
    if (asked === undefined) this.reset();
    const typed = this.identifier.trim();
    const identifier = asked === 'which-student' ? typed || undefined : asked && this.said.identifier;
    this.said = { name: this.#name(), ...(identifier !== undefined && { identifier }), ...answer };
    return this.said;
  }

  /** Returns false if the refusal is not a question. */
  take({ code, params }: Failure): boolean {
    const asked = QUESTIONS.find((one) => one === (code === 'wrong-identifier' ? 'which-student' : code));
    if (code === 'wrong-identifier') this.fault = 'wrong';
    else this.fault = code === 'which-student' && this.#question?.code === code ? 'missing' : null;
    const names = String(params['names'] ?? params['name'] ?? this.said.name).split('\n');
    this.#question = asked === undefined ? null : { code: asked, names };
    return asked !== undefined;
  }

  reset(): void {
    this.identifier = '';
    this.fault = null;
    this.#question = null;
  }
}
