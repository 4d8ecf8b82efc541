import { prepareCommand } from '#shared/class/whole/prepared-command.ts';

/** How many rooms the host must open before it decides this command. */
export const newRoomsFor = (protocols, state, command, context) =>
  prepareCommand(protocols, command).newRooms(state, context);
