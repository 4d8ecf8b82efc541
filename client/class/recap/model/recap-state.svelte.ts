/** What the reader has chosen in a recap, and what they may therefore see of it. */
import type { RecordId } from '#shared/class/base/people.ts';
import type { RuleMark } from '#shared/class/recap/game-digest.ts';
import { isMistakeIn, type Outlined } from '#shared/engine/game/outline.ts';
import { conceptOfRule, protocolOfTopic, type Concept } from '#shared/learning/questions/concepts.ts';
import type { RecapGame, RecapView } from '#shared/wire/recap-view.ts';
import type { Names } from '#client/ui/words/named-cast.ts';
import { hidden } from '../../base/hidden.svelte.ts';
import { choicesIn, type RecapChoices } from './choices.ts';
import { firstTarget, gameAt, hasGame, type RecapTarget } from './target.ts';
import type { Seat } from '#shared/engine/game/seats.ts';

export type MarkKind = RuleMark['kind'] | 'slow';

export class RecapState {
  /** The playhead's game time. */
  moment = $state(0);
  /** Where the reader has moved the playhead since it went to the target. */
  moved = $state.raw<RecapTarget | null>(null);
  concept = $state<Concept | null>(null);
  picture = $state<RecapChoices['picture']>('board');
  #student = $state<RecordId | null>(null);
  #showsStopped = $state(false);
  #target = $state.raw<RecapTarget | null>(null);
  readonly #protocols: Outlined;
  readonly #recap: () => RecapView;

  /** Another sitting needs another instance. */
  constructor(protocols: Outlined, recap: () => RecapView) {
    this.#protocols = protocols;
    this.#recap = recap;
  }

  get recap(): RecapView {
    return this.#recap();
  }

  /** Takes the choices from the fields of an address. */
  restore(field: (name: string) => string | null): void {
    const concepts = this.recap.games.flatMap(({ marks }) => marks.map((mark) => this.conceptOf(mark)));
    const { student, concept, showsStopped, picture, target } = choicesIn(field, this.recap, concepts);
    this.#student = student;
    this.concept = concept;
    this.#showsStopped = showsStopped;
    this.picture = picture;
    this.#target = target ?? firstTarget(this.recap);
    this.moved = null;
  }

  get choices(): RecapChoices {
    const { student, concept, picture, moved, target } = this;
    const position = moved?.session === target?.session ? moved : target;
    return { student, concept, showsStopped: this.#showsStopped, picture, target: position };
  }

  /** It stays the same while a live recap is fetched again, so that the playhead doesn't jump back. */
  readonly #first = $derived.by(() => JSON.stringify(firstTarget(this.recap)));
  readonly #fallback = $derived(JSON.parse(this.#first) as RecapTarget | null);

  /** The reader's game has been deleted, or isn't one of this sitting's that they may see. */
  get isGameGone(): boolean {
    return this.#target !== null && !hasGame(this.recap, this.#target.session);
  }

  readonly #shownTarget = $derived.by(() => (this.isGameGone ? null : this.#target) ?? this.#fallback);

  get target(): RecapTarget | null {
    return this.#shownTarget;
  }

  set target(target: RecapTarget) {
    this.#target = target;
    this.moved = null;
  }

  get game(): RecapGame | undefined {
    return gameAt(this.recap, this.target?.session ?? '');
  }

  get student(): RecordId | null {
    return hidden.names ? null : this.#student;
  }

  set student(student: RecordId | null) {
    this.#student = student;
  }

  get isFiltered(): boolean {
    return this.student !== null || this.concept !== null;
  }

  /** Whoever looks for one student's or one concept's mistakes wants those that were stopped too. */
  get showsStopped(): boolean {
    return this.#showsStopped || this.isFiltered;
  }

  set showsStopped(on: boolean) {
    this.#showsStopped = on;
  }

  conceptOf({ rule, answered }: Pick<RuleMark, 'rule' | 'answered'>): Concept {
    return conceptOfRule(this.#protocols, rule, answered);
  }

  /** A mark that isn't a mistake is a slow move. */
  #isSlow({ rule }: RuleMark): boolean {
    return !isMistakeIn(protocolOfTopic(this.#protocols, this.conceptOf({ rule })).outline, rule);
  }

  mistakesAmong(marks: readonly RuleMark[]): readonly RuleMark[] {
    return marks.filter((mark) => !this.#isSlow(mark));
  }

  /** How a mark is drawn and worded. */
  kindOf(mark: RuleMark): MarkKind {
    return mark.kind === 'made' && this.#isSlow(mark) ? 'slow' : mark.kind;
  }

  readonly marksOf = ({ marks }: RecapGame): readonly RuleMark[] => {
    const { student, concept, showsStopped } = this;
    if (hidden.outcomes) return [];
    return marks.filter(
      (mark) =>
        (showsStopped || mark.kind !== 'stopped') &&
        (student === null || mark.student === student) &&
        (concept === null || this.conceptOf(mark) === concept),
    );
  };

  get hints(): RecapView['hints'] {
    const { student, concept } = this;
    if (hidden.outcomes || concept !== null) return [];
    return this.recap.hints.filter((hint) => student === null || hint.student === student);
  }

  nameOf(student: RecordId | null | undefined): string | null {
    return hidden.names ? null : (this.recap.names[student ?? ''] ?? null);
  }

  /** A seat that changed hands has every player's name, so that nobody is blamed for another's move. */
  namesIn({ seats }: RecapGame): Names {
    const named = (Object.entries(seats) as [Seat, readonly RecordId[]][]).flatMap(([seat, students]) => {
      const names = students.flatMap((student) => this.nameOf(student) ?? []);
      return names.length === 0 ? [] : [[seat, names.join(' / ')] as const];
    });
    // eslint-disable-next-line svelte/prefer-svelte-reactivity -- A result, which never changes.
    return new Map(named);
  }
}
