/** The wire versions that brought what an older client must be shielded from. A room setting has its own in its row. */

/** The first version whose clients can answer the questions of a scene. */
export const SCENES_SINCE = 2;
/** The first version whose clients know student records, and can take a discussion back. */
export const RECORDS_SINCE = 4;
/** The first version whose clients know campaigns, in which officers take turns. */
export const CAMPAIGNS_SINCE = 4;
/** The first version whose students are told that they are absent, and can then ask to attend. */
export const ABSENCE_SINCE = 5;
/** The first version whose `go` rotates a class's seats as a room does. */
export const ONE_ROTATION_SINCE = 5;
/** The first version in which an uploaded mark can be above 100. */
export const BONUS_SINCE = 8;
/** The first version whose rosters say which of a student's groups is their section. */
export const GROUPS_SINCE = 8;
/** The first version whose clients know that a battle can swap their role. */
export const BATTLES_SINCE = 8;
/** The first version in which the instructor decides whether a step counts. */
export const COUNTING_SINCE = 8;
/** Older clients don't know that a class can have prepared meetings. */
export const MEETING_LIST_SINCE = 8;
/** A room with an older client plays the march's first edition. */
export const LONG_LETTERS_SINCE = 8;
/** Before this version, a homework's card told an anonymous reader that a meeting was on, whichever section it was for. */
export const OWN_MEETING_SINCE = 8;
/** The first version whose classes have a step of battles, and steps that are optional. */
export const CLASS_BATTLES_SINCE = 9;
/** Before this version, a warm-up could repeat a puzzle that homework or another meeting had named. */
export const NEXT_PUZZLES_SINCE = 9;
/** The first version whose clients know that a single activity can be excused. */
export const EXCUSES_SINCE = 9;
/** The first version in which meetings have dates, and homework can follow a meeting. */
export const DATES_SINCE = 9;
/** The first version in which a meeting's date can have a calendar day. */
export const DAYS_SINCE = 10;
/** Before this, `count-activity` is refused once the class has left the activity. */
export const EARLIER_ACTIVITIES_SINCE = 10;
/** The first version that knows sets of battles, in which the red army also captures and raids. */
export const SETS_SINCE = 10;
/** The first version that knows the second marking scheme, in which students who are offline at the first step count as absent. */
export const MARKING_SCHEME_SINCE = 10;
/** The first version whose students can skip a question. */
export const SKIPS_SINCE = 11;
/** The first version that knows homework with `inARow`, and the briefing on a campaign. */
export const MASTERY_SINCE = 11;
/** The first version that knows a discussion's `concept` and `reasons`. */
export const DISCUSSION_FIELDS_SINCE = 12;
