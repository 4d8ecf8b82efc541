<script lang="ts">
  import type { StudentView } from '#shared/wire/class-view.ts';
  import { withBase } from '#client/platform/browser/base.ts';
  import { m } from '#messages';
  import { handOver } from '#client/game/room/joining/handed-over.ts';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { deadlineWords } from '#client/ui/words/dates.ts';
  import { homeworkTitle } from '#client/ui/words/homework.ts';

  interface Props {
    view: Pick<StudentView, 'code' | 'homework'>;
    /** What a visitor who isn't in the class has typed as their name. */
    name?: string;
  }
  let { view, name = '' }: Props = $props();

  const uid = $props.id();
</script>

{#if view.homework.length > 0}
  <section class="stack-2" aria-labelledby={uid}>
    <h2 class="heading-4" id={uid}>{m.homework_heading()}</h2>
    <ul class="stack-2">
      {#each view.homework.toReversed() as one (one.assignment)}
        <li class="line-2">
          <a
            class="button breaks"
            href={withBase(`/class/${view.code}/assignment/${one.assignment}`)}
            onclick={() => name.trim() !== '' && handOver({ name, isPressed: true })}
          >
            <bdi>{homeworkTitle(one)}</bdi>
          </a>
          {#if one.finished}
            <span class="chip soft-good"><Icon name="check" />{m.homework_finished()}</span>
          {:else if one.until !== null}
            <span class="muted small">{m.assign_until_time({ time: deadlineWords(one.until) })}</span>
          {/if}
          {#if one.leftOut}<span class="muted small">{m.homework_left_out()}</span>{/if}
        </li>
      {/each}
    </ul>
  </section>
{/if}
