/** Runs raft-server.mjs as a program. The arguments are its freedoms and bugs, and `logs` for a debug line on each input. */
import { createInterface } from 'node:readline';
import { raftServer } from './raft-server.mjs';

const answer = raftServer(process.argv.slice(2));
createInterface({ input: process.stdin }).on('line', (line) => {
  const input = JSON.parse(line);
  if (process.argv.includes('logs')) console.error(`handling ${input.type}`);
  console.log(JSON.stringify(answer(input)));
});
