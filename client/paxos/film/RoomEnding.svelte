<script lang="ts">
  import { untrack } from 'svelte';
  import type { Verdict } from '../../../shared/paxos/judge/verdict.ts';
  import { castOf } from '../../protocols.ts';
  import { readRecord } from '../../../shared/paxos/play/record.ts';
  import { sessionIndexOf, type SessionIndex } from '../../../shared/paxos/replay/session-index.ts';
  import { loadProtocol } from '../../../shared/protocols.ts';
  import { lessonPlayed } from '../../lessons/lesson-at.ts';
  import LessonDebrief from './LessonDebrief.svelte';
  import { battleHeadline, redHeadline } from '../words/outcome.ts';
  import Ending from './Ending.svelte';
  import type { EndingProps } from '../../room/protocol-parts.ts';

  /** Shows a room's game as a film, with the reason for its outcome. */
  let { model, view, verdict, lead, next }: EndingProps<Verdict> = $props();

  const lesson = $derived(lessonPlayed(view));
  const plain = $derived(view.game !== null && castOf(verdict).isPlain?.(view.game.header) === true);

  /** The record's index. Null if this player may not have the record. Undefined while it loads. */
  let fetched = $state.raw<SessionIndex | null>();
  const index = $derived(view.record ? fetched : null);
  const chosenAt = $derived(index?.events.find(({ seq }) => seq === verdict.chosen[0]?.seq)?.at ?? null);
  const headline = $derived(view.you.role === 'red' ? redHeadline(verdict, chosenAt) : battleHeadline(verdict.battle));

  // The record may be released some time after the game ends.
  const released = $derived(view.record);
  $effect(() => {
    if (released) void untrack(fetch);
  });

  async function fetch(): Promise<void> {
    const [reply] = await Promise.all([model.record(), loadProtocol({})]);
    const read = reply.ok ? readRecord(reply.text) : null;
    fetched = read?.ok === true ? sessionIndexOf(read.record) : null;
  }
</script>

{#if lesson !== null && view.game !== null}
  <LessonDebrief {model} {view} {lesson} {verdict} session={view.game.session} {index} {chosenAt} {headline}>
    {@render next()}
  </LessonDebrief>
{:else}
  <Ending {headline} {verdict} {index} seat={model.play?.seat ?? null} {plain} {lead} />
{/if}
