/** Plays the scripts of version-1 lessons in a room: bots follow them, and people are shown them. */
import { letterOf } from '#shared/engine/game/message-log.ts';
import { isAcceptor, type Seat } from '#shared/engine/game/seats.ts';
import { honestBot } from '../play/bots/honest-bot.ts';
import type { PlayerCommand } from '../play/commands.ts';
import type { PlayerView } from '../play/view.ts';
import { botTiming } from './bot-policy.ts';
import type { hosting as paxosHosting } from './hosting.ts';
import type { BotPolicy, BotTable } from '#shared/engine/room/hosting.ts';
import { scriptBotMove } from '../lessons/scripts/script-bot.ts';
import { dueCue, advanceScripts, newProgressBySeat, type Part } from '../lessons/scripts/script-progress.ts';
import { LEAST_PATIENCE, type ScriptView, type LessonScript } from '../lessons/scripts/script.ts';

export function withScripts(hosting: typeof paxosHosting): typeof paxosHosting {
  return {
    ...hosting,
    forGame(state) {
      const hosted = hosting.forGame(state);
      const { scene, stage = {} } = state.header;
      const parts = newProgressBySeat(stage as LessonScript);
      if (parts.size === 0) return hosted;
      // A scene's director plays its bots. If the script has only secret orders, just add the script fields that clients expect.
      if (scene !== undefined && [...parts.values()].every(({ cues }) => cues.length === 0)) {
        const orders = new Map([...parts].map(([seat, part]) => [seat, viewOf(part, undefined)]));
        return { ...hosted, parts: () => orders };
      }
      let views = new Map<Seat, ScriptView>();
      return {
        ...hosted,
        newBot(view, table) {
          const part = parts.get(view.seat);
          return part === undefined ? hosted.newBot(view, table) : scriptPolicy(view, table, part);
        },
        follow: (event) => advanceScripts(parts, event, (id) => letterOf(state.referee.messages, id)),
        parts() {
          views = new Map([...parts].map(([seat, part]) => [seat, viewOf(part, views.get(seat))]));
          return views;
        },
      };
    },
  };
}

function viewOf(part: Part, before: ScriptView | undefined): ScriptView {
  const { plan, cues, done } = part;
  const due = dueCue(part) !== null;
  if (before?.done === done && before.due === due) return before;
  return { cues, done, due, rests: plan.then === 'rest', breaks: plan.breaks ?? null };
}

/** `part` is updated in place, so it is always current. */
export function scriptPolicy(view: PlayerView, table: BotTable<PlayerView>, part: Part): BotPolicy<PlayerCommand> {
  const { patience, used = 0, temper } = part.plan;
  const timing = botTiming(view, table, {
    ...(patience !== undefined && { patience: Math.max(LEAST_PATIENCE, patience) }),
    used,
    startsAtOnce: part.cues.length > 0 || temper === 'echo',
  });
  let isScripted = true;
  return {
    hasTimeouts: !isAcceptor(view.seat),
    next(now) {
      if (timing.isEarly(now)) return null;
      return isScripted ? scriptBotMove(view, part, timing.solo(), now) : honestBot(view, timing.inCompany(), now);
    },
    // The scripted move can never succeed. The bot plays on without the script instead of retrying forever.
    replan() {
      const wasScripted = isScripted;
      isScripted = false;
      return wasScripted;
    },
  };
}
