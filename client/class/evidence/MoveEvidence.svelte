<script lang="ts">
  import type { MoveSource } from '#shared/class/evidence/evidence.ts';
  import { isMistakeIn } from '#shared/engine/game/outline.ts';
  import { protocolOfTopic, type Concept } from '#shared/learning/questions/concepts.ts';
  import { m } from '#messages';
  import { provideCast } from '../../ui/parts/cast.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import { offeredProtocols } from '../../protocol.ts';
  import PositionBoard from '../../learning/questions/PositionBoard.svelte';
  import { presenterOf } from '../../learning/questions/words.ts';
  import { providedReplays } from '../base/replays.ts';
  import { ruleListWords } from '../../ui/words/by-id.ts';
  import { ruleExplanation } from '../../ui/words/explanations.ts';
  import { sentenceGap } from '../../ui/words/text.ts';
  import Fault from '../../ui/parts/Fault.svelte';

  /** A move as it happened: what the player held, what they did, and what the referee made of it. */
  let { source, concept }: { source: MoveSource; concept: Concept } = $props();

  const protocols = offeredProtocols();
  const { outline, full } = $derived(protocolOfTopic(protocols, concept));
  provideCast(() => ({ protocol: outline.id }));
  $effect(() => full.prefetch());
  const replays = providedReplays();

  let error = $state<string | null>(null);

  const { rule, stopped, warned, held, seq, session } = $derived(source);
  const picture = $derived(held && presenterOf(protocols, concept)?.pictureOfMove?.(source, held));
  const open = $derived(replays(session));
  const made = $derived(
    rule !== null && !isMistakeIn(outline, rule) ? m.marks_slow : warned ? m.marks_sent_anyway : m.marks_broke,
  );
  /** Earlier releases stored no position, and did not note whether a move was sent after the objection. */
  const fate = $derived(stopped ? (held ? m.marks_stopped : m.marks_objected) : made);
</script>

<p>{full.value?.classWords?.move(source)}</p>
{#if picture}<PositionBoard {picture} />{/if}
{#if rule !== null}
  <p class="muted">{fate({ rule: ruleListWords([rule]) })}{sentenceGap()}{ruleExplanation(rule, 'right')}</p>
{/if}
{#if open !== null}
  <p>
    <button class="button" onclick={async () => (error = await open(seq).catch(() => m.replay_failed()))}>
      <Icon name="play" />{m.marks_replay()}
    </button>
  </p>
{/if}
<Fault of={error} />
