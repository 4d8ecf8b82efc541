/** Codes of rooms that run only in this browser. They begin with a zero, and server codes never do. */
const LETTERS = '23456789ABCDEFGHJKMNPQRSTVWXYZ';
const LENGTH = 6;

export function newSoloRoomCode(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(LENGTH));
  return `0${[...bytes].map((byte) => LETTERS.charAt(byte % LETTERS.length)).join('')}`;
}

export const isSoloCode = (code: string): boolean => code.startsWith('0');
