import type { Quadrant, Severity, Verdict } from '../../shared/game/verdict.ts';
import { m } from '../i18n/generated/messages.js';

type Word = () => string;

const MEANINGS: Readonly<Record<Quadrant, Word>> = {
  sound: m.meaning_sound,
  stuck: m.meaning_stuck,
  lucky: m.meaning_lucky,
  fatal: m.meaning_fatal,
};

export function meaningWords({ quadrant, violations }: Verdict): string {
  const unsafe = violations.filter(({ severity }) => severity === 'unsafe');
  if (unsafe.length === 0 || unsafe.some(({ world }) => world !== true)) return MEANINGS[quadrant]();
  return quadrant === 'fatal' ? m.meaning_rain_fatal() : m.meaning_rain_lucky();
}

export const SEVERITIES: Readonly<Record<Severity, { readonly word: Word; readonly means: Word }>> = {
  unsafe: { word: m.severity_unsafe, means: m.severity_unsafe_means },
  belief: { word: m.severity_belief, means: m.severity_belief_means },
  slow: { word: m.severity_slow, means: m.severity_slow_means },
  odd: { word: m.severity_odd, means: m.severity_odd_means },
};
