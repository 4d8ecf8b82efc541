/** Runs a program in this process, through the same text as over a pipe. */
import { readOutput } from '../../../shared/paxos/programs/lines.ts';
import type { Subject } from '../../../shared/paxos/programs/trial.ts';
import { paxos } from './paxos.mjs';

/** `start` stands for a new process, and returns the function that answers its inputs. */
export function subjectOf(start): Subject {
  let answer = start();
  let init;
  return {
    ask(input) {
      if (input.type === 'init') init = input;
      const output = readOutput(JSON.stringify(answer(JSON.parse(JSON.stringify(input)))), init, input);
      return typeof output === 'string' ? Promise.reject(new Error(output)) : Promise.resolve(output);
    },
    restart() {
      answer = start();
      return Promise.resolve();
    },
  };
}

/** The sample program with these traits, separated by spaces. */
export const sampleOf = (traits: string): Subject => subjectOf(() => paxos(...traits.split(' ')));
