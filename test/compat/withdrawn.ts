/** What may be missing: what 0.10.0 still sent for the sake of older programs, a class's `claims`, and what described devices. */
import type { Difference } from './replay.ts';

/** A class's view, in an answer or in a frame. */
const CLASS = String.raw`: (answer\.class|views\.[^.]+\.\w+)\.`;

const FIELDS = [
  `${CLASS}(plan|round|step|ask|collecting|handedIn|claims)$`,
  String.raw`${CLASS}sheets\.collecting$`,
  String.raw`${CLASS}asks\.\d+\.(ask|rooms|closed|shown|truths|asked\.\d+\.(room|seat)|guesses\.\d+\.guess)$`,
  String.raw`\.campaign\.(hunches|firstEdition|(nights|replaced)\.\d+\.players\.\d+\.hunches)$`,
  String.raw` debrief: answer\.asks$`,
  String.raw`${CLASS}(linksOnly|rosterOnly|proven|records\.unlisted)$`,
  String.raw`: answer\.records\.\d+\.(devices|unapproved)$`,
  // These answers repeated the request, or handed out the link.
  String.raw` (signIn|beginWorksheet): answer\.(code|token)$| accountLink: answer\.link$| enterCourse: answer\.token$`,
].map((pattern) => new RegExp(pattern));

export function isWithdrawnField({ at, expected, actual }: Difference): boolean {
  if (actual !== undefined) return false;
  // The card of a version-1 lesson keeps its questions.
  if (at.endsWith('.assignment.lesson.questions')) return Array.isArray(expected) && expected.length === 0;
  // In `material`, a ticket with `concepts` had an id that encoded them for older programs.
  if (/\.steps\.\d+\.id$/.test(at)) return String(expected).startsWith('v9-');
  return FIELDS.some((field) => field.test(at));
}
