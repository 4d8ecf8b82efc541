/** The `play` command: seats a student's program in a live room. */
import { MAX_ARMIES, seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import { LONGEST_NAME, tidyName } from '#shared/engine/room/names.ts';
import { JOIN_CODE_PATTERN, normalizeCode } from '#shared/engine/room/typed-text.ts';
import { readOutput, type Input, type Output } from '#shared/protocols/paxos/programs/lines.ts';
import { LivePlay } from '../programs/live-play.ts';
import { Program } from '../programs/program.ts';
import { SeatError, type SeatAddress } from '../programs/room-connection.ts';
import { CommandError, UsageError, type CliCommand } from './command.ts';
import { TIMEOUT_HELP, TIMEOUT_OPTIONS, timeoutsFrom } from './patience.ts';

const options = { name: { type: 'string' }, ...TIMEOUT_OPTIONS } as const;
const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

export const playCommand: CliCommand<typeof options> = {
  usage: '[--name NAME] [--startup SECONDS] [--per-line SECONDS] ADDRESS CODE SEAT -- COMMAND',
  help: ({ name }) => `Seats your acceptor or proposer in a live room, beside people and bots.
It plays every game in the room until you press Ctrl+C. The program runs only on this machine.
A program can't play the march, so the room must be set to "One battle", as a new room is.

  ADDRESS    The server's address, as in the browser
  CODE       The room's code
  SEAT       A1, A2, … for an acceptor, or P1, P2, … for a proposer
  COMMAND    The command that starts your program

Options:
  --name NAME          The name that the other players see
${TIMEOUT_HELP}
  -h, --help           Show this help

Example:
  ${name} http://localhost:3000 K7Q4MX A1 -- python3 acceptor.py`,
  options,
  programAt: () => 3,
  async run(values, operands, { args, cwd }) {
    const command = args.includes('--') ? args.slice(args.indexOf('--') + 1) : operands.slice(3);
    const to = destinationOf(operands.slice(0, operands.length - command.length), values.name);
    if (command.length === 0) throw new UsageError('Name your program after "--", as in "-- python3 acceptor.py".');
    const patience = timeoutsFrom(values);
    const stop = new AbortController();
    for (const signal of SIGNALS) process.on(signal, () => stop.abort());
    const program = new Program<Input, Output>(command, {
      readOutput,
      cwd,
      patience,
      log: (text) => process.stderr.write(text),
    });
    try {
      await new LivePlay(to, program, console.log).run(stop.signal);
    } catch (error) {
      throw error instanceof SeatError ? new CommandError(error.message) : error;
    } finally {
      program.stop();
    }
  },
};

function destinationOf(operands: readonly string[], typedName: string | undefined): SeatAddress {
  if (operands.length !== 3)
    throw new UsageError('Give the server\'s address, the room\'s code and a seat before "--".');
  const [address = '', typedCode = '', typedSeat = ''] = operands;
  const server = serverAt(address);
  const code = normalizeCode(typedCode);
  if (!JOIN_CODE_PATTERN.test(code))
    throw new UsageError(`"${typedCode}" is not a room code. A code looks like K7Q4MX.`);
  const seat = typedSeat.toUpperCase() as Seat;
  if (!seatsOf(MAX_ARMIES).includes(seat)) {
    throw new UsageError(`"${typedSeat}" is not a seat. Use A1, A2, … for an acceptor, or P1, P2, … for a proposer.`);
  }
  const name = tidyName(typedName ?? `Program ${seat}`);
  if (name === null) throw new UsageError(`A name needs a letter or a digit, and at most ${LONGEST_NAME} characters.`);
  return { server, code, seat, name };
}

/** Also accepts an address without a scheme, and a link to the room. */
function serverAt(address: string): URL {
  const text = address.includes('://') ? address : `http://${address}`;
  const url = URL.canParse(text) ? new URL(text) : null;
  if (url === null || !['http:', 'https:'].includes(url.protocol)) {
    throw new UsageError(`"${address}" is not a server's address. An address looks like http://localhost:3000.`);
  }
  return new URL(url.origin + url.pathname.replace(/\/room\/[^/]+\/?$/, ''));
}
