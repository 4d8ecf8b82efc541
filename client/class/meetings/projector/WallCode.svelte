<script lang="ts">
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import { HAS_SIGN_IN } from '#client/platform/browser/base.ts';
  import { formatCode } from '#client/platform/net/credentials.ts';
  import { asTyped, inviteAddress, joinLink } from '#client/platform/net/invite-address.svelte.ts';
  import QrCode from '#client/ui/parts/QrCode.svelte';
  import { onlineStudents } from '#client/ui/words/identities.ts';
  import { nameGridFor } from './name-size.ts';
  import WallName from './WallName.svelte';

  let { view }: { view: DashboardView } = $props();

  const home = $derived(inviteAddress(view.lan));
  const present = $derived(onlineStudents(view.students));
  const names = $derived(present.map(({ name }) => name ?? m.room_nameless()));
  let width = $state(0);
  let height = $state(0);
  const cell = $derived(nameGridFor(names, width, height));

  /** What the code leads to, unless any name will do. */
  const nextStep = $derived.by(() => {
    const { joining, course } = view;
    if (joining !== 'nobody') return joining === 'roster' ? m.wall_then_roster() : null;
    if (course === undefined) return HAS_SIGN_IN ? m.wall_then_campus() : m.wall_then_link();
    return course.address !== undefined && course.lms !== undefined
      ? m.wall_then_lms({ lms: course.lms })
      : m.wall_then_course();
  });
</script>

<div class="wall">
  <section class="way on-valley">
    <p class="label">{m.wall_join({ address: asTyped(home) })}</p>
    <h1 translate="no" aria-label={m.dashboard_title({ code: [...view.code].join(' ') })}>{formatCode(view.code)}</h1>
    <div class="qr">
      <QrCode text={joinLink(home, view.code)} label={m.invite_qr({ address: joinLink(home, view.code) })} />
    </div>
    {#if nextStep !== null}<p class="label">{nextStep}</p>{/if}
  </section>
  <section class="who" aria-labelledby="wall-who">
    <h2 id="wall-who">
      {#if names.length > 0}
        {m.wall_here({ count: names.length })}
      {:else}
        {view.students.length > 0 ? m.wall_nobody_connected() : m.wall_nobody()}
      {/if}
    </h2>
    <ul
      bind:clientWidth={width}
      bind:clientHeight={height}
      style:grid-template-columns="repeat({cell.columns}, minmax(0, 1fr))"
      style:grid-auto-rows="{cell.height}px"
    >
      {#each present as { student, name } (student)}
        <li><WallName {name} width={cell.width * 0.86} height={cell.height * 0.84} most={height / 12} /></li>
      {/each}
    </ul>
  </section>
</div>

<style>
  .wall {
    display: grid;
    grid-template-columns: minmax(0, 5fr) minmax(0, 7fr);
    min-height: 0;
  }
  .way {
    container-type: inline-size;
    display: flex;
    flex-direction: column;
    align-items: center;
    justify-content: center;
    gap: 2.5vh;
    min-height: 0;
    padding: 2vh 1.5vw;
    text-align: center;
  }
  .label {
    max-width: 100%;
    font: 600 2vw / 1.3 var(--font-body);
    overflow-wrap: anywhere;
  }
  h1 {
    font: 700 6vw / 1.1 var(--font-display);
    font-variant-numeric: lining-nums;
    letter-spacing: 0.04em;
    color: var(--lantern);
    white-space: nowrap;
  }
  @supports (width: 1cqi) {
    .label {
      font-size: min(4vh, 5.4cqi);
    }
    h1 {
      font-size: min(16vh, 17cqi);
    }
  }
  .qr {
    width: min(70%, 48vh);
  }
  .who {
    display: flex;
    flex-direction: column;
    gap: 2vh;
    min-width: 0;
    min-height: 0;
    padding: 3vh 2.5vw;
  }
  h2 {
    font: 700 6vh / 1.2 var(--font-display);
  }
  ul {
    display: grid;
    flex: 1;
    align-content: start;
    min-height: 0;
    overflow: hidden;
  }
  li {
    display: flex;
    align-items: center;
    justify-content: center;
    min-width: 0;
    margin: min(0.4vh, 2%) 2%;
    border-radius: var(--r-control);
    background: var(--sunk);
    text-align: center;
  }
</style>
