/** Paxos with all its parts, as the registries offer it. */
import { defineFullProtocol } from '../../full-protocol.ts';
import { teaching } from '../../protocols/paxos/class/teaching.ts';
import { paxos as today } from '../../protocols/paxos/index.ts';
import { withOfficerTurns } from '../campaign/teaching.ts';
import { lessonFiles } from '../lessons/files.ts';
import { gradeReplies } from '../lessons/grade-replies.ts';
import { hosted } from './hosted.ts';

export const paxos = defineFullProtocol(hosted, {
  ...today,
  ...hosted,
  lessonFiles,
  teaching: withOfficerTurns({ ...teaching, marking: { ...teaching.marking, repliesIn: gradeReplies } }),
});
