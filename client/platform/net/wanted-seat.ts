/** Marks a room that this tab has just joined, until the newcomer has been seated. The mark survives a reload. */
import { tabStorage } from '../browser/storage.ts';

const keyOf = (code: string): string => `wants-seat/${code}`;

export const wantSeat = (code: string): void => void tabStorage.remember(keyOf(code), 'yes');
export const wantsSeat = (code: string): boolean => tabStorage.recall(keyOf(code)) !== null;
export const stopWantingSeat = (code: string): void => tabStorage.forget(keyOf(code));
