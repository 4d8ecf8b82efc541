<script lang="ts">
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import { formatCode } from '#client/platform/net/credentials.ts';
  import { asTyped, inviteAddress } from '#client/platform/net/invite-address.svelte.ts';
  import WallHomework, { projectedHomework } from '../../homework/WallHomework.svelte';

  /** The projector between meetings. It shows the class code too, for students who can't scan a homework's QR code. */
  let { view }: { view: DashboardView } = $props();

  const homework = $derived(projectedHomework(view));
</script>

<div class="wall equal-columns">
  <div class="over on-valley">
    <h1>{m.class_over()}</h1>
    {#if homework.length > 0}
      <p class="breaks">{m.wall_join({ address: asTyped(inviteAddress(view.lan)) })}</p>
      <strong translate="no">{formatCode(view.code)}</strong>
    {/if}
  </div>
  {#if homework.length > 0}
    <div><WallHomework {view} {homework} /></div>
  {/if}
</div>

<style>
  .wall > div {
    display: grid;
    align-content: center;
    padding: 2vh 1.5vw;
  }
  .over {
    font-size: min(4vh, 2.2vw);
    text-align: center;
  }
  h1,
  strong {
    font: 700 min(12vh, 7vw) / 1.2 var(--font-display);
  }
  p {
    margin-top: 6vh;
  }
  strong {
    color: var(--lantern);
    font-variant-numeric: lining-nums;
  }
</style>
