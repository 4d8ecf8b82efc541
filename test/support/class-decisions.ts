/** A class's decisions as a server with `compat` makes them. An instructor's command may name its sender's wire `version`. */
import { decideStudent } from '../../shared/class/class.ts';
import { decideMixedInternal, decideRetiredStudent } from '../../shared/compat/class/decide.ts';
import { translateCommand } from '../../shared/compat/class/instructions.ts';
import { WIRE_VERSION } from '../../shared/wire/wire.ts';

const instruction = (protocols, { version = WIRE_VERSION, ...command }, { truths = {}, moments = {} }) =>
  translateCommand(protocols, command, version, () => ({ truths, moments }));

export const decideAnyClass = (protocols, state, command, context) =>
  instruction(protocols, command, context).decide(state, context);

export const newRoomsFor = (protocols, state, command, context) =>
  instruction(protocols, command, context).newRooms(state, context);

export const decideAnyStudent = (protocols, state, command, ...rest) =>
  ['guess', 'hand-in'].includes(command.type)
    ? decideRetiredStudent(state, command, ...rest)
    : decideStudent(protocols, state, command, ...rest);

const NOBODY_CONNECTED = {
  versionOf: () => undefined,
  teachersVersion: () => WIRE_VERSION,
  playsSecondEdition: () => false,
};

export const decideAnyClassInternal = (protocols, state, command, mostStudents, versions = NOBODY_CONNECTED) =>
  decideMixedInternal(protocols, state, command, mostStudents, versions);
