/** Each student's votes in the meeting, and their reasons. The view lacks them, so they are fetched while the caller is mounted. */
import type { DashboardDiscussion, DiscussionNotes } from '#shared/class/meetings/discussion/discussion-views.ts';
import type { ListedReason } from '#shared/class/meetings/discussion/reason.ts';
import { votingRoundOf } from '#shared/class/meetings/discussion/open-discussion.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import { LiveQuery } from '#client/class/base/fetched.svelte.ts';
import type { ClassModel } from '#client/class/base/class-model.svelte.ts';

const PAUSE_MS = 2000;
/** A changed vote doesn't show in the view's count, so an open round is also fetched after this long. */
const QUIET_MS = 10_000;

export function watchVotes(model: ClassModel, viewOf: () => DashboardView, discussionOf: () => DashboardDiscussion) {
  const { number, stage, voted, reasons } = $derived(discussionOf());
  const isOnline = $derived(model.status.state === 'online');
  /** An edit of the agenda may correct the key. */
  const step = $derived(JSON.stringify(viewOf().agenda.steps[viewOf().agenda.at]));

  const current = new LiveQuery(
    () => model.request('discussion', {}),
    () => (isOnline ? [number, stage, voted.first, voted.second, reasons?.changes, step].join() : null),
    { pause: () => PAUSE_MS, staleIn: () => (votingRoundOf(stage) === null ? null : QUIET_MS) },
  );
  const others = new LiveQuery(
    () => model.request('discussion', { others: true }),
    () => (isOnline ? number : null),
  );

  const notes = $derived([current, others].map(({ answer }) => answer?.notes).find((one) => one?.number === number));
  const all = $derived(
    [...(others.answer?.others ?? []).filter((one) => one.number !== number), ...(notes ? [notes] : [])].sort(
      (a, b) => a.number - b.number,
    ),
  );

  return {
    get notes(): DiscussionNotes | null {
      return notes ?? null;
    },
    /** The open question and the others that have votes, in the order in which they were opened. */
    get all(): readonly DiscussionNotes[] {
      return all;
    },
    get reasons(): readonly ListedReason[] {
      return (current.answer?.notes?.number === number ? current.answer.reasons : undefined) ?? [];
    },
    refresh: current.refresh,
    get refusal() {
      return current.refusal;
    },
  };
}
