/** Desk actions that send nothing: exploring "what if" in the table, unfolding the numbers, and waiting. */
import { SvelteSet } from 'svelte/reactivity';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import { isContested } from '#shared/engine/game/mode.ts';
import { maySuppose, playerTable } from '#shared/protocols/paxos/table/seen.ts';
import { cellKey, type Cell, type Row } from '#shared/protocols/paxos/table/table.ts';
import type { Offer } from '#client/game/seat/offer.ts';
import { m } from '#messages';
import type { CellAction } from '../boards/RoundCell.svelte';
import { hasSeenIdea, markIdeaSeen } from '../experience.ts';
import type { DeskPrompt } from './prompt.ts';
import { hasMajority, isInRound, stepOffers, officerStepsOf } from './officer.ts';
import { waitOffer, type MoveSender } from './offers.ts';

export class LocalDeskActions {
  taps = $state(0);
  readonly #prompt: () => DeskPrompt;
  readonly #supposed = new SvelteSet<string>();
  #hasSupposed = $state(hasSeenIdea('supposing'));
  /** When the officer unfolded the numbers. They fold again at the player's next event or timeout. */
  #unfoldedAt = $state<string | null>(null);

  /** When the officer pressed Wait. It stays down until their next event or timeout. */
  #waitingAt = $state<string | null>(null);

  readonly table = $derived.by(() => playerTable(this.#prompt().view, this.#prompt().detail, this.#supposed));

  readonly #moment = $derived.by(() => `${this.#prompt().view.count} ${this.#prompt().isTimedOut}`);
  readonly #isUnfolded = $derived(this.#unfoldedAt === this.#moment);
  readonly #isCoached = $derived.by(
    () => isContested(this.#prompt().view.header) && this.#prompt().detail === 'verdicts',
  );
  /** With too few promises no time is safe, so the desk doesn't ask which is. */
  readonly #mayChoose = $derived.by(
    () => this.#isCoached && officerStepsOf(this.#prompt()).includes('propose') && hasMajority(this.#prompt().view),
  );

  /** In a first battle, the officer is pointed to the “?” cells of the rows that their promises report. */
  readonly #leadsTo = $derived.by((): readonly Row[] => {
    const { view } = this.#prompt();
    if (this.#hasSupposed || !this.#mayChoose) return [];
    return this.table.filter(
      (row) =>
        this.isReported(row) && row.verdict !== 'ruled-out' && row.cells.some((cell) => maySuppose(view, row, cell)),
    );
  });

  constructor(prompt: () => DeskPrompt) {
    this.#prompt = prompt;
  }

  /** Text that overrides the desk's usual line, if any. */
  line(hasLetter: boolean): string | undefined {
    if (hasLetter) return undefined;
    const verdicts = this.table.map(({ verdict }) => verdict);
    if (this.#mayChoose && verdicts.includes('would-be')) return m.desk_suppose_safe();
    const ruledOut = this.table.findLast(({ verdict }) => verdict === 'ruled-out')?.value;
    if (typeof ruledOut === 'string') return m.desk_suppose_ruled_out({ value: ruledOut });
    const lead = this.#leadsTo.at(-1);
    if (lead) return m.desk_suppose_lead({ n: lead.n });
    return this.#isUnfolded ? m.decide_prepare() : undefined;
  }

  /** Whether a promise for the officer's latest number reports this row. */
  isReported({ n, value }: Row): boolean {
    const { promises, highest } = this.#prompt().view.proposer;
    return [...(promises.get(highest)?.values() ?? [])].some((report) => report?.n === n && report.value === value);
  }

  /** Called after a move. Clears the supposed acceptances. */
  clear(): void {
    this.#supposed.clear();
  }

  supposing(row: Row, cell: Cell): CellAction | undefined {
    const { view, cast, detail } = this.#prompt();
    if (detail === 'letters' || !maySuppose(view, row, cell)) return undefined;
    const key = cellKey(row, cell.general);
    return {
      label: m.desk_suppose({ who: cast.label(cell.general), n: row.n }),
      pressed: cell.state === 'supposed',
      hinted: this.#leadsTo.includes(row) && cell.state === 'unknown',
      onpress: () => {
        if (!this.#supposed.delete(key)) this.#supposed.add(key);
        if (!this.#mayChoose || !this.table.some((one) => one.verdict === 'would-be' && this.isReported(one))) return;
        this.#hasSupposed = true;
        markIdeaSeen('supposing');
      },
    };
  }

  /** The stamps on an officer's desk. `shown` is the move that a hint points at. */
  officersOffers(shown: PlayerCommand | null, sender: MoveSender): readonly Offer[] {
    const prompt = this.#prompt();
    const steps = officerStepsOf(prompt);
    const numbers = stepOffers(prompt, 'ask', shown, sender);
    // If other moves are offered too, the choice of numbers is folded behind one stamp.
    const isFolded = numbers.length > 1 && steps.length > 1;
    if (isFolded && steps.includes('ask') && (this.#isUnfolded || shown?.type === 'prepare'))
      return [...numbers, { key: 'back', title: m.desk_fold_numbers(), onpress: () => this.#unfold(false) }];
    const again = { key: 'again', title: m.desk_ask_again(), onpress: () => this.#unfold(true) };
    const moves = steps.flatMap((step) =>
      step === 'ask' && isFolded ? again : stepOffers(prompt, step, shown, sender),
    );
    return [...moves, ...this.#waitOffers(moves)];
  }

  /** In a retry, waiting is an answer, which is judged like any other. Without a move to make, the officer is waiting already. */
  #waitOffers(moves: readonly Offer[]): readonly Offer[] {
    const prompt = this.#prompt();
    if (prompt.retry) return prompt.retry.wait ? [waitOffer(prompt.retry.wait)] : [];
    const isWaiting = this.#waitingAt === this.#moment || moves.every(({ disabled }) => disabled);
    return isInRound(prompt) ? [waitOffer(() => (this.#waitingAt = isWaiting ? null : this.#moment), isWaiting)] : [];
  }

  #unfold(isUnfolded: boolean): void {
    this.#unfoldedAt = isUnfolded ? this.#moment : null;
    this.taps += 1;
  }
}
