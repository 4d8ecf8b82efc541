/** Asks the command in the arguments one line, as Windows would start it, and prints the answer or the error. */
import { initFor, readOutput } from '#shared/protocols/paxos/programs/lines.ts';
import { PATIENCE_MS } from '../patience.ts';

Object.defineProperty(process, 'platform', { value: 'win32' });
const { Program } = await import('#server/programs/program.ts');

const [cwd = '', ...command] = process.argv.slice(2);
const patience = { first: PATIENCE_MS, later: PATIENCE_MS, grace: 0 };
const program = new Program(command, { readOutput, cwd, log: console.error, patience });
console.log(await program.ask(initFor('A1', 3, null)).then(JSON.stringify, (error: Error) => error.message));
program.stop();
