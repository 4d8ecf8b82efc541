/** The diagnosis of a night, made from those of its forts (SPEC.md, "A night of the march"). */
import { inGameOrder, type Diagnosis, type Failure, type Mistake } from '#shared/engine/replay/diagnosis.ts';
import type { MarchVerdict } from './judge.ts';

/** The failure of one fort, in the night's seqs. Its own `seq` is 0 without the record. */
export interface NightFailure extends Failure {
  readonly fort: number;
}

interface DiagnosedFort {
  readonly number: number;
  readonly account: Diagnosis;
  /** Maps the fort's seq to the night's. */
  readonly seqs: ReadonlyMap<number, number>;
}

/** No rain falls on the march. */
export function nightDiagnosisOf(
  { violations }: MarchVerdict,
  forts: readonly DiagnosedFort[],
): Diagnosis & { readonly failure: NightFailure | null } {
  const envelopes = new Map(violations.map(({ seq, envelope }) => [seq, envelope]));
  const tapOf = ({ seq }: { readonly seq: number }): string | number => envelopes.get(seq) ?? seq;

  /** The pages of one long letter or answer are one move, which belongs to the first grade that any of them has. */
  function movesGraded(grade: 'mistakes' | 'slowMoves' | 'safeMoves', graver: readonly Mistake[]): readonly Mistake[] {
    const taken = new Set(graver.flatMap(withSequels).map(tapOf));
    const taps = new Map<string | number, Mistake>();
    for (const page of inGameOrder(forts.flatMap((fort) => fort.account[grade].map((one) => renumbered(fort, one))))) {
      const tap = tapOf(page);
      const first = taps.get(tap);
      if (!taken.has(tap))
        taps.set(tap, first ? { ...first, sequels: [...first.sequels, ...withSequels(page)] } : page);
    }
    return [...taps.values()];
  }

  const mistakes = movesGraded('mistakes', []);
  const slowMoves = movesGraded('slowMoves', mistakes);
  const safeMoves = movesGraded('safeMoves', [...mistakes, ...slowMoves]);
  const failures = forts.flatMap(({ number, seqs, account: { failure } }): NightFailure | [] => {
    if (failure === null) return [];
    const taps = failure.causes.map(({ seq }) => tapOf({ seq: seqs.get(seq) ?? 0 }));
    const causes = mistakes.filter((one) => taps.includes(tapOf(one)));
    return { kind: failure.kind, fort: number, seq: seqs.get(failure.seq) ?? 0, causes };
  });
  const inOrder = inGameOrder(failures);
  const failure = inOrder.find(({ kind }) => kind === 'split') ?? inOrder[0] ?? null;
  return { mistakes, slowMoves, safeMoves, rain: [], failure };
}

const withSequels = (move: Mistake): Mistake['sequels'] => [move, ...move.sequels];

function renumbered({ seqs }: DiagnosedFort, move: Mistake): Mistake {
  const inNight = <V extends { readonly seq: number }>(one: V): V => ({ ...one, seq: seqs.get(one.seq) ?? 0 });
  return { ...inNight(move), sequels: move.sequels.map(inNight) };
}
