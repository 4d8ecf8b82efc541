/** Each mistake in a game of Paxos, once, with what the record shows of it. */
import type { Seat } from '../../game/seats.ts';
import { faultsIn, type Faults, type Mistake as AnyMistake } from '../../replay/account.ts';
import { countUpTo } from '../../replay/value-timeline.ts';
import type { Verdict } from '../judge/verdict.ts';
import type { Letter } from '../letters.ts';
import type { RuleId } from '../rules.ts';
import type { Game } from './ballots.ts';

/** The optional fields need the record. */
export interface Mistake extends AnyMistake<RuleId> {
  /** The letter that the move sent. */
  readonly letter?: Letter | undefined;
  /** The time that the move proposed, claimed, announced or ordered. */
  readonly value?: string | undefined;
  /** The general whose reply had arrived twice when the officer counted a majority. */
  readonly copied?: Seat | undefined;
}

/** After one of these, a general's notebook is wrong, and so are the answers that follow it. */
const SPOIL_NOTEBOOK: readonly RuleId[] = ['G2', 'G3', 'G7', 'G8', 'G9', 'G10'];

export function faultsOf(
  { violations, blame }: Verdict,
  game: Game | null,
): Faults<RuleId> & { readonly mistakes: readonly Mistake[] } {
  const blamed = new Set(blame.map(({ seq }) => seq));
  const faults = faultsIn(violations, ({ seq, rule, root }) => {
    // A move that needs its own correction is a mistake of its own.
    if (blamed.has(seq)) return [];
    // One tap shows the proof and announces it.
    if (rule === 'O8') return ['O7'];
    return root ? [] : SPOIL_NOTEBOOK;
  });
  return game === null ? faults : { ...faults, mistakes: faults.mistakes.map((one) => detailed(game, one)) };
}

function detailed(game: Game, mistake: Mistake): Mistake {
  const { events, seqs } = game.index;
  const event = events[countUpTo(seqs, mistake.seq - 1)];
  switch (event?.type) {
    case 'ordered':
      // The referee charges the army, but one of its players gave the order.
      return { ...mistake, by: event.by, value: event.value ?? undefined };
    case 'claimed':
      return { ...mistake, value: event.value, copied: repliedTwice(game, mistake, 'accepted', event) };
    case 'answered':
      return { ...mistake, letter: event.reply ?? undefined };
    case 'sent': {
      const { letter } = event;
      if (letter.kind === 'prepare') return { ...mistake, letter };
      const { value } = letter;
      const copied =
        mistake.rule === 'O8'
          ? repliedTwice(game, mistake, 'accepted', { value })
          : mistake.rule === 'O1' && letter.kind === 'accept'
            ? repliedTwice(game, mistake, 'promise', { n: letter.n })
            : undefined;
      return { ...mistake, letter, value, copied };
    }
    default:
      return mistake;
  }
}

/** A general from whom the same reply reached the officer twice before the mistake: as a copy, or as the answer to one. */
function repliedTwice(
  { index }: Game,
  { by, seq }: Mistake,
  kind: 'promise' | 'accepted',
  about: { readonly n?: number; readonly value?: string },
): Seat | undefined {
  const arrived = new Set<string>();
  for (const event of index.events) {
    if (event.seq >= seq) break;
    const letter = event.type === 'delivered' ? index.drawing.posted.get(event.letter)?.letter : undefined;
    if (letter?.kind !== kind || letter.to !== by || letter.n !== (about.n ?? letter.n)) continue;
    if (letter.kind === 'accepted' && letter.value !== about.value) continue;
    const reply = `${letter.from} ${letter.n}`;
    if (arrived.has(reply)) return letter.from;
    arrived.add(reply);
  }
  return undefined;
}
