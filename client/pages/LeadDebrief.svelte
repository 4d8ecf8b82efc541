<script lang="ts">
  import { onDestroy } from 'svelte';
  import { m } from '#messages';
  import { refusalWords } from '../ui/words/refusals.ts';
  import DebriefBar from '../replay/debrief/DebriefBar.svelte';
  import { firstDebriefCursor, type DebriefFollower } from '../platform/net/debrief-follow.svelte.ts';
  import LeadReplay from '../replay/debrief/LeadReplay.svelte';
  import OpenDebrief from '../replay/debrief/OpenDebrief.svelte';
  import { instanceId, splitInstanceId } from '#shared/engine/judge/instances.ts';
  import { withFortName } from '../replay/viewer/forts.ts';

  /** The presenter's page of a debrief. Leaving the page ends the debrief. Reloading it does not. */
  interface Props {
    debrief: DebriefFollower;
    session: string;
    name: string;
    isNameless?: boolean;
    onleave: () => void;
  }
  let { debrief, session, name, isNameless = false, onleave }: Props = $props();

  /** A reloaded page resumes presenting. If another page has taken over, this page follows it. */
  let resumed = $state(false);
  const { game } = $derived(splitInstanceId(session));
  /** The id of the game that is being presented, or of one of its forts. */
  const shown = $derived(debrief.cursor?.session ?? '');
  const isShown = $derived(splitInstanceId(shown).game === game);
  const leads = $derived(resumed && isShown);
  /** Differs from `shown` until the server confirms a change of fort. Meanwhile, the previous fort must not move the cursor. */
  let wanted = $derived(shown);
  $effect(() => {
    if (resumed || !isShown || debrief.cursor === null) return;
    resumed = true;
    if (!debrief.leading) debrief.begin(debrief.cursor);
  });
  onDestroy(() => debrief.stop());

  function show(fort: number | null): void {
    wanted = instanceId(game, fort);
    debrief.begin(firstDebriefCursor(wanted));
  }

  function end(): void {
    debrief.finish();
    onleave();
  }
</script>

<!-- Tells screen readers whether the debrief is running. It does not announce each step. -->
<p class="hidden" role="status">{leads ? m.debrief_you_lead({ name }) : ''}</p>
{#if leads}
  {const { follow, wander } = $derived(debrief.followers)}
  <DebriefBar
    icon="host"
    words={debrief.leading ? m.debrief_counts({ follow, wander }) : m.debrief_elsewhere()}
    before={m.debrief_leading()}
  >
    {#snippet acts()}
      {#if shown !== game}<button class="button" onclick={() => show(null)}>{m.fort_all()}</button>{/if}
      <button class="button" onclick={end}>{m.debrief_end()}</button>
    {/snippet}
  </DebriefBar>
  <div>
    <h1 class="hidden">{m.replay_page({ name })}</h1>
    {#if wanted === shown || !debrief.leading}
      {#key shown}
        <OpenDebrief {debrief} onfort={show}>
          {#snippet children(whole)}
            <LeadReplay {debrief} session={whole} name={withFortName(name, whole)} {isNameless} />
          {/snippet}
        </OpenDebrief>
      {/key}
    {/if}
  </div>
{:else if debrief.leading}
  <p class="waiting-note" role="status">{m.replay_opening()}</p>
{:else}
  <div class="stack-3 waiting-note">
    <h1 class="heading-5">{m.replay_page({ name })}</h1>
    <p>{debrief.refusal === null ? m.debrief_not_leading() : refusalWords(debrief.refusal)}</p>
    <p>
      <button class="button primary" onclick={() => debrief.begin(firstDebriefCursor(session))}>
        {m.debrief_lead()}
      </button>
      <button class="button" onclick={onleave}>{m.debrief_back()}</button>
    </p>
  </div>
{/if}
