/**
 * A checker of explanations, written from SPEC.md and built on the second referee. It never works out what a page should say.
 * It takes each statement that a page would make about a game, and asks whether the record bears it out.
 */
import { classStatements } from './class.ts';
import { correctionStatements } from './corrected-game.ts';
import { factsOf } from './facts.ts';
import { failureStatements } from './failure.ts';
import { gradedMovesIn, gradeStatements, slipsOf } from './grades.ts';
import { agreementStatements, type Pages } from './pages.ts';
import { pointStatements } from './points.ts';
import { slipStatements } from './slips.ts';
import type { Statements } from './statement.ts';
import { witnessStatements } from './witness.ts';

/** Names each false statement. */
export function faultsIn(pages: Pages): readonly string[] {
  const faults = [...statementsOf(pages)].filter(([, isTrue]) => !isTrue);
  return faults.map(([says, , seq]) => (seq === undefined ? says : `${says} (event ${seq})`));
}

export function* statementsOf(pages: Pages): Statements {
  const { record, account, witness, corrections } = pages;
  const facts = factsOf(record);
  yield* gradeStatements(facts, account);
  for (const slip of gradedMovesIn(account).flatMap(slipsOf)) yield* slipStatements(facts, slip);
  yield* failureStatements(facts, account);
  yield* witnessStatements(facts, account, witness);
  yield* pointStatements(facts, account);
  for (const correction of corrections) yield* correctionStatements(facts, account, correction);
  yield* agreementStatements(pages);
  yield* classStatements(pages);
}
