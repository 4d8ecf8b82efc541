/** Groups a verdict's violations by player. Repeated violations of one rule become one charge. */
import type { Severity, Violation, RuleId } from '../../shared/game/verdict.ts';

export interface RepeatedViolation {
  readonly rule: RuleId;
  readonly severity: Severity;
  readonly root: boolean;
  readonly seqs: readonly number[];
}

export interface PlayerViolations {
  /** Nobody is charged with what the rain caused, so it is listed separately. */
  readonly who: Violation['by'] | 'rain';
  readonly charges: readonly RepeatedViolation[];
}

const GRAVITY: Readonly<Record<Severity, number>> = { unsafe: 0, belief: 1, slow: 2, odd: 3 };

/**
 * Players are ordered by their first violation. Charges are ordered by severity, then roots before consequences, then
 * by time.
 */
export function violationsByPlayer(violations: readonly Violation[]): readonly PlayerViolations[] {
  const players = new Map<PlayerViolations['who'], Map<string, RepeatedViolation & { seqs: number[] }>>();
  for (const { by, rule, severity, root, seq, world } of violations) {
    const who = world === true ? 'rain' : by;
    const charges = players.get(who) ?? new Map<string, RepeatedViolation & { seqs: number[] }>();
    players.set(who, charges);
    const key = `${rule} ${severity} ${root}`;
    const charge = charges.get(key);
    if (charge) charge.seqs.push(seq);
    else charges.set(key, { rule, severity, root, seqs: [seq] });
  }
  return [...players].map(([who, charges]) => ({
    who,
    charges: [...charges.values()].sort(
      (a, b) =>
        GRAVITY[a.severity] - GRAVITY[b.severity] ||
        Number(b.root) - Number(a.root) ||
        (a.seqs[0] ?? 0) - (b.seqs[0] ?? 0),
    ),
  }));
}
