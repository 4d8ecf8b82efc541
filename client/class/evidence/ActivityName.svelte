<script lang="ts" module>
  import type { ActivityDetail } from '#shared/class/base/activities.ts';
  import { m } from '#messages';

  export function activityName(activity: ActivityDetail, among: readonly ActivityDetail[]): string {
    const alike = among.filter(({ kind }) => kind === activity.kind);
    const number = alike.indexOf(activity) + 1;
    return {
      game: () => m.activity_game({ number }),
      vote: () => m.activity_vote({ number }),
      'warm-up': () => (alike.length === 1 ? m.plan_warm_up() : m.activity_puzzle({ number })),
      play: () => (alike.length === 1 ? m.activity_play() : m.activity_play_again({ number })),
      ticket: m.plan_ticket,
      homework: m.activity_homework,
      'homework end': m.activity_homework_end,
    }[activity.kind]();
  }
</script>

<script lang="ts">
  import AnswerText from '../../learning/questions/AnswerText.svelte';
  import { questionSummary } from '../../learning/questions/words.ts';
  import { offeredProtocols } from '../../protocol.ts';
  import { puzzleTitle } from '../../ui/words/by-id.ts';
  import { dateWords } from '../../ui/words/dates.ts';

  let { activity, among }: { activity: ActivityDetail; among: readonly ActivityDetail[] } = $props();

  const protocols = offeredProtocols();
</script>

{activityName(activity, among)}
<span class="small muted">
  {#if activity.kind === 'game' && activity.at !== null}
    · {dateWords(activity.at)}
  {:else if activity.kind === 'warm-up' && activity.puzzle !== undefined}
    · {puzzleTitle(activity.puzzle)}
  {:else if activity.kind === 'vote' && activity.question !== null}
    · <AnswerText of={activity.question} text={questionSummary(protocols, activity.question)} />
  {/if}
</span>
