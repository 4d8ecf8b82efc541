/** Estimates whether the cost of a letter grows with the game's age, on a machine whose speed varies. */

/** One measurement in one round: the age of the game, and the cost of one letter. */
export interface Sample {
  readonly round: number;
  readonly age: number;
  readonly cost: number;
}

/**
 * The relative growth of the cost from the youngest age to the oldest. Only samples of the same round are compared.
 * Fits the logarithm of the cost against the age by least squares, with one intercept per round.
 */
export function growthOf(samples: readonly Sample[]): number {
  const rounds = Map.groupBy(samples, ({ round }) => round);
  let together = 0;
  let spread = 0;
  for (const round of rounds.values()) {
    const age = mean(round.map((one) => one.age));
    const level = mean(round.map(({ cost }) => Math.log(cost)));
    for (const one of round) {
      together += (one.age - age) * (Math.log(one.cost) - level);
      spread += (one.age - age) ** 2;
    }
  }
  const ages = samples.map((one) => one.age);
  return Math.exp((together / spread) * (Math.max(...ages) - Math.min(...ages))) - 1;
}

function mean(numbers: readonly number[]): number {
  return numbers.reduce((sum, one) => sum + one, 0) / numbers.length;
}
