<script lang="ts">
  import { untrack } from 'svelte';
  import type { AssignmentCard } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import EnterByCode from '#client/game/room/joining/EnterByCode.svelte';
  import { homeworkTitle } from '#client/ui/words/homework.ts';
  import AssignmentHeading from './AssignmentHeading.svelte';
  import { LiveTerms } from './live-terms.svelte.ts';

  /** The class's own form, under the homework's heading. Closed homework has it too, for those with an extension or a result. */
  interface Props {
    code: string;
    card: AssignmentCard;
    onentered: () => void;
    /** Called when the server no longer agrees with `card`. */
    onstale: () => void;
  }
  let { code, card, onentered, onstale }: Props = $props();

  const live = untrack(() => new LiveTerms(code, card, null, onstale));

  const closedWords = $derived.by(() => {
    if (!live.isClosed) return null;
    // Another section's deadline may be still to come.
    if (live.terms?.extended) return live.terms.deadlines?.length ? null : m.assignment_extended_only();
    return live.hasPassed ? m.assignment_passed() : m.refusal_assignment_closed();
  });
</script>

{#snippet heading()}
  <AssignmentHeading {code} {card} {live} />
  {#if closedWords !== null}<p class="bold" role="alert">{closedWords}</p>{/if}
{/snippet}

<EnterByCode {code} of="class" assignment={{ title: homeworkTitle(card), heading }} {onentered} />
