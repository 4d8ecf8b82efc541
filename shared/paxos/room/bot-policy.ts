/** When a Paxos bot in a room starts, how long it waits, and whether it follows a script. All times are game time. */
import { armyOf, isAcceptor, isProposer } from '../../game/seats.ts';
import type { BotPolicy, BotTable } from '../../room/hosting.ts';
import { isRequest } from '../letters.ts';
import type { OfficerTemper } from '../play/bots/officer-bot.ts';
import { honestBot, stageBot } from '../play/bots/script-bot.ts';
import type { PlayerCommand } from '../play/commands.ts';
import { dueInCampaign } from '../play/night.ts';
import { patienceOf } from '../play/patience.ts';
import type { Part } from '../play/script-progress.ts';
import { LEAST_PATIENCE } from '../play/script.ts';
import type { PlayerView } from '../play/view.ts';

/** After this long, a solo player is taken to be ignoring a letter. */
const IGNORED_MS = 120_000;
/** In a campaign, a bot leaves the retries to the people who are officers, and only steps in after this long. */
const RESCUE_MS = 120_000;

/** `given` is the seat's part in a lesson. It is updated in place, so it is always current. */
export function botPolicy(view: PlayerView, table: BotTable<PlayerView>, given: Part | null): BotPolicy<PlayerCommand> {
  const { seat, header } = view;
  const { valley, pace } = table.settings;
  const army = armyOf(seat);
  const roundTrip = 2 * valley.walk[1] + 2 * pace[1];
  const { cues = [], temper: errs, patience = 4000 + roundTrip * (1 + 0.4 * army), used = 0 } = given?.plan ?? {};
  const temper: OfficerTemper = { wish: header.wish ?? '06:00', patience: Math.max(LEAST_PATIENCE, patience), used };
  const isPrompt = cues.length > 0 || errs === 'echo' || header.mission !== undefined;
  // The officers of earlier armies go first.
  const begins = isPrompt ? 0 : roundTrip * (army - 1) * 2;
  let part = given;

  /**
   * An officer's timeout doesn't run while a solo general is answering. A short timeout can then recover quickly from
   * lost letters without burying a slow player in new ballots.
   */
  function soloTemper(): OfficerTemper {
    const player = table.soloView();
    if (player === null) return temper;
    return { ...temper, patience: temper.patience + Math.max(0, busyUntil(player) - view.lastSentAt) };
  }

  /** A bot without a part waits at least as long as human players are told to wait. */
  function freeTemper(): OfficerTemper {
    return table.people().length > 1
      ? { ...temper, patience: Math.max(temper.patience, patienceOf(view)) }
      : soloTemper();
  }

  if (header.campaign !== undefined) {
    const wait = (): number => (table.people().some(isProposer) ? RESCUE_MS + 20_000 * army : soloTemper().patience);
    const sitsOut = header.campaign.backOff?.starts[army - 1] === null;
    return {
      hasTimeouts: true,
      next(now) {
        const move = dueInCampaign(view, now, wait());
        return sitsOut && move?.type === 'prepare' && now < wait() ? null : move;
      },
    };
  }

  return {
    hasTimeouts: !isAcceptor(seat),
    next(now) {
      const silent = view.proposer.highest === 0 && view.knowledge.told.size === 0;
      if (!isAcceptor(seat) && silent && now < begins) return null;
      return part === null ? honestBot(view, freeTemper(), now) : stageBot(view, part, soloTemper(), now);
    },
    // The part's move can never succeed. The bot plays on without the part instead of retrying forever.
    replan() {
      const hadPart = part !== null;
      part = null;
      return hadPart;
    },
  };
}

/** The game time of a general's last reply or, while its latest request is unanswered, the time to stop waiting. */
function busyUntil({ received, lastSentAt }: PlayerView): number {
  const latest = [...received.values()].filter(({ letter }) => isRequest(letter)).at(-1);
  return latest === undefined || latest.answered ? lastSentAt : latest.firstAt + IGNORED_MS;
}
