/** Draws the fate of a letter's messengers, by chance and by the valley's script. */
import type { RandomStream } from './chance.ts';
import type { Letter } from './message-log.ts';
import { matchesLetter, type Messenger, type NetworkSettings, type ScriptProgress } from './network.ts';

/** A messenger is captured after this fraction of its walk. */
const CAPTURED_AT = 0.8;

/** The messengers that leave with a letter at game time `at`. `progress` already includes this letter. */
export function messengersFor(
  valley: NetworkSettings,
  chance: RandomStream,
  letter: Letter,
  at: number,
  progress: readonly Readonly<ScriptProgress>[],
): readonly Messenger[] {
  const walk = Math.round(between(valley.walk, chance.draw()));
  const luck = {
    capture: chance.draw() < valley.capture,
    delay: chance.draw() < valley.delay,
    copy: chance.draw() < valley.copy,
  };
  const hiding = Math.round(between(valley.hiding, chance.draw()));

  let first: Messenger = {
    letter: letter.id,
    copy: 1,
    due: at + (luck.capture ? Math.round(walk * CAPTURED_AT) : walk + (luck.delay ? hiding : 0)),
    fate: luck.capture ? 'capture' : 'arrive',
    until: null,
  };
  const copies: number[] = luck.copy ? [at + walk + hiding] : [];
  // The script overrides chance.
  for (const [i, line] of valley.script.entries()) {
    const { met = 1, over = false } = progress[i] ?? {};
    if (!matchesLetter(line.match, letter) || (line.match.nth ?? met) !== met) continue;
    switch (line.do) {
      case 'capture':
        first = { ...first, fate: 'capture', due: at + Math.round(walk * CAPTURED_AT), until: null };
        break;
      case 'delay':
        first = { ...first, fate: 'arrive', due: at + walk + line.by, until: null };
        break;
      case 'hold':
        if (!over) first = { ...first, fate: 'arrive', due: null, until: line.until };
        break;
      case 'copy':
        copies.push(at + walk + line.after);
        break;
    }
  }
  return [
    first,
    ...copies.map((due, i): Messenger => ({ letter: letter.id, copy: i + 2, due, fate: 'arrive', until: null })),
  ];
}

function between([low, high]: readonly [number, number], part: number): number {
  return low + (high - low) * part;
}
