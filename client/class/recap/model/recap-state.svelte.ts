/** What the reader has chosen in a recap, and what they may therefore see of it. */
import type { RecordId } from '#shared/class/base/people.ts';
import type { RuleMark } from '#shared/class/recap/game-digest.ts';
import { isMistakeIn, type Outlined } from '#shared/engine/game/outline.ts';
import { conceptOfRule, protocolOfTopic, type Concept } from '#shared/learning/questions/concepts.ts';
import type { RecapGame, RecapView } from '#shared/wire/recap-view.ts';
import type { Names } from '#client/ui/words/named-cast.ts';
import { hidden } from '../../base/hidden.svelte.ts';
import { firstTarget, gameAt, type RecapTarget } from './target.ts';
import type { Seat } from '#shared/engine/game/seats.ts';

export type MarkKind = RuleMark['kind'] | 'slow';

/** Choices outlast the page, so that Back from a full replay or a debrief returns to the same moment. */
const chosen = $state({
  of: '',
  student: null as RecordId | null,
  concept: null as Concept | null,
  showsStopped: false,
  target: null as RecapTarget | null,
});

export class RecapState {
  /** The playhead's game time. */
  moment = $state(0);
  readonly #protocols: Outlined;
  readonly #recap: () => RecapView;

  /** Call it again for another sitting. */
  constructor(protocols: Outlined, code: string, recap: () => RecapView) {
    this.#protocols = protocols;
    this.#recap = recap;
    const of = `${code} ${recap().sitting.number}`;
    if (chosen.of !== of)
      Object.assign(chosen, { of, student: null, concept: null, showsStopped: false, target: null });
  }

  get recap(): RecapView {
    return this.#recap();
  }

  readonly #first = $derived.by(() => firstTarget(this.#recap()));

  get target(): RecapTarget | null {
    return chosen.target !== null && gameAt(this.recap, chosen.target.session) ? chosen.target : this.#first;
  }

  set target(target: RecapTarget) {
    chosen.target = target;
  }

  get game(): RecapGame | undefined {
    return gameAt(this.recap, this.target?.session ?? '');
  }

  get student(): RecordId | null {
    return hidden.names ? null : chosen.student;
  }

  set student(student: RecordId | null) {
    chosen.student = student;
  }

  get concept(): Concept | null {
    return chosen.concept;
  }

  set concept(concept: Concept | null) {
    chosen.concept = concept;
  }

  get isFiltered(): boolean {
    return this.student !== null || this.concept !== null;
  }

  /** Whoever looks for one student's or one concept's mistakes wants those that were stopped too. */
  get showsStopped(): boolean {
    return chosen.showsStopped || this.isFiltered;
  }

  set showsStopped(on: boolean) {
    chosen.showsStopped = on;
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
