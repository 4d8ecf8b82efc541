export const countOf = (verdict: { violations: readonly object[] }): number => verdict.violations.length;
