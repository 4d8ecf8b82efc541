/** The settings for one person playing with bots. */
import { CALM_VALLEY } from '../../shared/game/network.ts';
import { defaultSettings } from '../../shared/room/settings.ts';
import { outline } from '../../shared/two-phase-commit/outline.ts';
import type { SoloSettings } from '../room/protocol-parts.ts';

/** The chance that a messenger is captured. Delays and copies are equally likely. */
const FAULTS = { easy: 0, medium: 0.15, hard: 0.3 };

const soloSettings: SoloSettings = (difficulty) => {
  const fault = FAULTS[difficulty];
  return {
    ...defaultSettings({ protocol: outline.id }),
    level: difficulty === 'hard' ? 'exam' : 'coached',
    pace: [200, 400],
    valley: { ...CALM_VALLEY, walk: [400, 800], hiding: [2000, 6000], capture: fault, delay: fault, copy: fault },
  };
};

export default soloSettings;
