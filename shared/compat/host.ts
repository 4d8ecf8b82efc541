/** The parts with which a host serves every earlier release. An entry point passes them to `createHost`. */
import type { HostParts } from '../host/host.ts';
import { MixedClassroom } from './class/classroom.ts';
import { withFirstSections } from './class/first-sections.ts';
import { evolveStored } from './class/log.ts';
import { homeworkGrade, legacyGradesOf } from './grades/stored-grades.ts';
import { MixedRoom } from './room.ts';

export const MIXED_HOST: HostParts = {
  Room: MixedRoom,
  Classroom: MixedClassroom,
  reader: { evolve: evolveStored, register: withFirstSections, legacyGrades: legacyGradesOf, homeworkGrade },
};
