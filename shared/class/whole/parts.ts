/** Every part of a class, with the lowest subject first. */
import { teamPart } from '../people/team-part.ts';
import { enrolmentPart } from '../people/enrolment-part.ts';
import { sectionsPart } from '../people/sections-part.ts';
import { portfolioPart } from '../evidence/portfolio-part.ts';
import { quizzesPart } from '../evidence/quizzes-part.ts';
import { triesPart } from '../evidence/tries-part.ts';
import { sittingsPart } from '../meetings/sittings-part.ts';
import { meetingListPart } from '../meetings/meeting-list-part.ts';
import { agendaPart } from '../meetings/agenda/agenda-part.ts';
import { roomsPart } from '../meetings/rooms/rooms-part.ts';
import { gamesPart } from '../meetings/rooms/games-part.ts';
import { participationPart } from '../meetings/participation/participation-part.ts';
import { lessonsPart } from '../meetings/lessons-part.ts';
import { helpPart } from '../meetings/help-part.ts';
import { downtimePart } from '../meetings/downtime-part.ts';
import { pollsPart } from '../meetings/polls/polls-part.ts';
import { STEP_PARTS } from '../meetings/steps/table.ts';
import { assignmentsPart } from '../homework/assignments-part.ts';
import { attemptsPart } from '../homework/attempts-part.ts';
import { deadlinesPart } from '../homework/deadlines-part.ts';
import { gradebookPart } from '../marks/gradebook-part.ts';
import { answerKeysPart } from '../marks/keys/answer-keys-part.ts';
import { sheetsPart } from '../marks/progress-sheets-part.ts';
import { chroniclesPart } from '../recap/chronicle-part.ts';
import { materialPart } from '../material/material-part.ts';
import { openingPart } from './opening-part.ts';
import { playPart } from './play-part.ts';
import { swapPart } from './swap-part.ts';

export const PARTS_BY_SUBJECT = {
  people: [teamPart, enrolmentPart, sectionsPart],
  evidence: [portfolioPart, quizzesPart, triesPart],
  meetings: [
    sittingsPart,
    meetingListPart,
    agendaPart,
    roomsPart,
    gamesPart,
    participationPart,
    lessonsPart,
    helpPart,
    downtimePart,
    pollsPart,
    ...STEP_PARTS,
  ],
  homework: [assignmentsPart, attemptsPart, deadlinesPart],
  marks: [gradebookPart, answerKeysPart, sheetsPart],
  recap: [chroniclesPart],
  material: [materialPart],
  whole: [openingPart, playPart, swapPart],
};
