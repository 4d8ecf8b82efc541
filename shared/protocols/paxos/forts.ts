/** The facts about the march that Paxos needs to read one fort's game. */

export const MAX_FORTS = 12;

export const NIGHTS = ['first', 'road', 'storm', 'raids', 'turncoat'] as const;

export const vanguardId = (fort: number, count: number): string => `${fort}.vanguard.${count}`;
export const isVanguards = (id: string): boolean => id.includes('.vanguard.');
