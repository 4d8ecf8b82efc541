<script lang="ts">
  import { m } from '#messages';
  import Notice from '#client/game/room/notices/Notice.svelte';

  /** Shows the instructor's nudge to make a move. Recreate it for each game, because earlier nudges were about the previous one. */
  interface Props {
    nudges: number;
    /** True if this student is acting, or if nobody can act because the class has an open question. */
    done: boolean;
  }
  let { nudges, done }: Props = $props();

  // svelte-ignore state_referenced_locally
  let heeded = $state(nudges);

  $effect.pre(() => {
    if (done) heeded = nudges;
  });
</script>

<!-- Each new nudge creates the notice again, so screen readers announce it again. -->
{#key nudges}
  {#if nudges > heeded}
    <Notice icon="wait">
      {m.class_nudge()}
      {#snippet action()}
        <button class="button" onclick={() => (heeded = nudges)}>{m.got_it()}</button>
      {/snippet}
    </Notice>
  {/if}
{/key}
