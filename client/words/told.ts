/**
 * The answers to a factual question: yes, no, or "I cannot tell". Each call reads the current language, so callers
 * redraw.
 */
import { m } from '../i18n/generated/messages.js';

export const TOLD = [true, false, 'cannot-tell'] as const;
export type Told = (typeof TOLD)[number];

export const toldIn = (answer: boolean | null): Told => answer ?? 'cannot-tell';
export const answerIn = (told: Told): boolean | null => (told === 'cannot-tell' ? null : told);

export function toldWords(told: Told): string {
  if (told === 'cannot-tell') return m.lesson_ask_cannot();
  return told ? m.class_yes() : m.class_no();
}
