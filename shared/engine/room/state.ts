import type { RoomWithCampaign } from './parts/campaign.ts';
import type { RoomWithIntermission } from './parts/intermission.ts';
import type { RoomWithLesson } from './parts/lesson.ts';
import type { RoomWithMatch } from './parts/match.ts';

/**
 * A room's whole state. Each part's type extends that of the part on its left, so a part can read only its own fields and those
 * that it builds on:
 *
 *     base ─┬─ members ── battles ─┬─ campaign
 *           │                      ├─ intermission
 *           └─ lesson              └─ match
 */
export interface RoomState extends RoomWithCampaign, RoomWithIntermission, RoomWithMatch, RoomWithLesson {}
