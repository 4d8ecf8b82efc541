/** Runs a program in this process, through the same text as over a pipe. */
import { Breakdown } from '#shared/learning/lab/breakdown.ts';
import { checkProgram } from '#shared/learning/lab/check.ts';
import type { PaxosLabRole } from '#shared/protocols/paxos/programs/games.ts';
import { readOutput } from '#shared/protocols/paxos/programs/lines.ts';
import type { PaxosProgram, Trial } from '#shared/protocols/paxos/programs/trial.ts';
import { paxos } from './paxos.mjs';
import { roleNamed } from './roles.ts';

/** `start` stands for a new process, and returns the function that answers its inputs. */
export function subjectOf(start): PaxosProgram {
  let answer = start();
  let init;
  return {
    ask(input) {
      if (input.type === 'init') init = input;
      try {
        const output = readOutput(JSON.stringify(answer(JSON.parse(JSON.stringify(input)))), init, input);
        if (typeof output === 'string') throw new Error(output);
        return Promise.resolve(output);
      } catch (error) {
        answer = start();
        return Promise.reject(new Breakdown(error.message, input));
      }
    },
    restart() {
      answer = start();
      return Promise.resolve();
    },
  };
}

/** The sample program with these traits, separated by spaces. */
export const sampleOf = (traits: string): PaxosProgram => subjectOf(() => paxos(...traits.split(' ')));

/** The first shrunk game that a program fails, or null. It saves the time that `check` spends on the other scores. */
export async function firstFailure(role: PaxosLabRole, subject: PaxosProgram, randomGames = 0): Promise<Trial | null> {
  let hasFailed = false;
  const onFailure = () => Promise.resolve(void (hasFailed = true));
  const onGame = () => {
    if (hasFailed) throw new Error('One failure is enough.');
  };
  return (await checkProgram({ role: roleNamed(role), seed: '1', randomGames, subject, onFailure, onGame })).failed;
}
