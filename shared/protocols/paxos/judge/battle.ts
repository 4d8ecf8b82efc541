/** Works out the battle's result at dawn from each army's last order (SPEC.md, "The attack"). */
import type { Violation } from '../finding.ts';
import type { Referee } from '../referee.ts';
import { severityOf } from '../rules.ts';
import { armiesOf } from '#shared/engine/game/seats.ts';
import type { ArmyOutcome, BattleOutcome } from './verdict.ts';

export function battleOutcomeOf({ settings, orders, chosen, quorum }: Referee): BattleOutcome {
  const armies = armiesOf(settings.armies).map((army): ArmyOutcome => {
    const order = orders.get(army);
    return { army, value: order?.value ?? null, justified: order?.justified ?? true };
  });
  const value = hourOfVictory(armies, quorum);
  if (value === null) {
    const outcome = armies.some((army) => army.value !== null) ? 'defeat' : 'stalemate';
    return { outcome, value, earned: false, armies };
  }
  const attackers = armies.filter((army) => army.value === value);
  const earned = chosen.some((pair) => pair.value === value) && attackers.every(({ justified }) => justified);
  return { outcome: 'victory', value, earned, armies };
}

function hourOfVictory(armies: readonly ArmyOutcome[], quorum: number): string | null {
  for (const { value } of armies) {
    if (value !== null && armies.filter((army) => army.value === value).length >= quorum) return value;
  }
  return null;
}

/** The violations of X1. Only an army's last order can break that rule, so it is checked after the last event. */
export function unprovenOrders({ orders }: Referee): readonly Violation[] {
  return [...orders]
    .filter(([, { justified }]) => !justified)
    .map(([army, { seq }]) => ({ seq, by: `army ${army}`, rule: 'X1', severity: severityOf('X1'), root: true }));
}
