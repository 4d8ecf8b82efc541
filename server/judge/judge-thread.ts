import { parentPort } from 'node:worker_threads';
import { protocolOfItem } from '#shared/class/homework/course-work.ts';
import { createBirpc } from 'birpc';
import { judgeGame } from '#shared/host/base/judge-game.ts';
import { designPasses } from '#shared/learning/puzzles/workshop.ts';
import { threadChannel } from '../system/thread-channel.ts';
import { ALL_PROTOCOLS, PROTOCOLS } from '#shared/protocols/registry.ts';

const FUNCTIONS = {
  judgeGame: (text: string) => judgeGame(PROTOCOLS, text),
  judgeDesign(item: string, design: string): boolean {
    const workshop = protocolOfItem(ALL_PROTOCOLS, item)?.workshop;
    return workshop !== undefined && designPasses(workshop, item, design);
  },
};
export type JudgeThread = typeof FUNCTIONS;
if (parentPort !== null) createBirpc(FUNCTIONS, threadChannel(parentPort));
