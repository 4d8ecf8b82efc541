<script lang="ts">
  import { m } from '#messages';
  import { LiveQuery } from '../../base/fetched.svelte.ts';
  import { conceptWords } from '#client/ui/words/by-id.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import Meter from '../../evidence/grids/Meter.svelte';
  import type { MeanUnderstanding } from './results.ts';
  import { classNeeds } from '#shared/class/marks/standings/class-needs.ts';
  import { offeredProtocols } from '#client/protocol.ts';

  interface Props extends DashboardProps {
    meeting: number;
    understanding: MeanUnderstanding | null;
    /** Queues the request, because a term has many meetings and each fetches its own result. */
    inTurn: <Result>(task: () => Promise<Result>) => Promise<Result>;
  }
  let { model, view, meeting, understanding, inTurn }: Props = $props();

  const fetched = new LiveQuery(
    () => inTurn(() => model.request('standings', { scope: { meeting } })),
    () => [understanding?.mean, meeting === view.meeting && view.agenda.at, model.status.state].join(),
    { pause: () => 5000 },
  );
  const protocols = offeredProtocols();
  const [hardest] = $derived(classNeeds(protocols, fetched.answer?.standings ?? {}));
</script>

{#if understanding !== null}
  <p>
    <span class="label small muted">{m.meetings_understanding()}</span> <b>{m.meetings_mean(understanding)}</b>
    <span class="small muted">{m.meetings_marked(understanding)}</span>
  </p>
  <Meter part={understanding.mean} whole={100} />
{/if}
{#if hardest !== undefined}
  <span class="small muted">{m.meetings_revisit({ concept: conceptWords(hardest.concept) })}</span>
{/if}

<style>
  /* On wide screens, the table's column heading replaces the label. */
  @media (min-width: 62rem) {
    .label {
      display: none;
    }
  }
</style>
