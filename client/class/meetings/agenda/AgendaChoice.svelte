<script lang="ts">
  import { digestOf } from '#shared/class/base/digest.ts';
  import { BATTLE_AGENDAS, minutesOf, AGENDAS, type MeetingStep } from '#shared/class/meetings/agenda/agenda.ts';
  import { protocolIdOf, protocolIn } from '#shared/engine/game/protocol-id.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { classProtocols } from '../../base/class-protocols.ts';
  import { m } from '#messages';
  import { newId } from '#client/platform/net/new-id.ts';
  import { QUICK_GAMES } from './just-play.ts';
  import ReplaceAgenda from './ReplaceAgenda.svelte';
  import { currentKey, hasSequelStep, hasStep, isSameAgenda, nearestAgenda, preparedAgendas } from '../meeting-list.ts';

  interface Props extends DashboardProps {
    /** Called once the agenda of a chosen length is in place. */
    onchosen?: () => void;
  }
  let { model, view, onchosen }: Props = $props();

  const protocols = classProtocols();
  const { steps } = $derived(view.agenda);
  const protocol = $derived(protocolIdOf(view.settings.room));
  const earlier = $derived(view.meetings.slice(0, view.meeting - 1));
  const usual = $derived(preparedAgendas(protocolIn(protocols, { protocol }).outline, earlier));
  const sequel = $derived(protocolIn(protocols, { protocol }).lecture?.sequel?.steps() ?? []);
  /** A protocol's sequel is listed as a separate subject, so the agendas of other lengths aren't offered for it. */
  const isSequel = $derived(hasSequelStep(steps, sequel, usual));
  const subject = $derived(isSequel ? `${protocol} sequel` : protocol);
  const agendas = $derived(isSequel ? [sequel] : usual);
  let asked = $state.raw<(() => void) | null>(null);

  const isCurrent = (agenda: readonly MeetingStep[]): boolean => isSameAgenda(agenda, steps);

  function choose(agenda: readonly MeetingStep[], id: typeof protocol, ondone?: () => void): void {
    if (id === protocol && isCurrent(agenda)) return ondone?.();
    const meeting = currentKey(view);
    const replaces = digestOf(steps);
    async function replace(): Promise<void> {
      asked = null;
      const refusal = await model.teach({
        type: 'set-steps',
        meeting,
        steps: agenda.map((step) => ({ ...step, id: newId() })),
        replaces,
        ...(id !== protocol && { protocol: id }),
      });
      if (refusal === null) ondone?.();
    }
    const kept = [
      ...Object.values(AGENDAS),
      ...Object.values(BATTLE_AGENDAS),
      ...usual,
      sequel,
      Object.values(QUICK_GAMES),
    ].flat();
    if (steps.every((step) => hasStep(kept, step))) void replace();
    else asked = () => void replace();
  }

  /** The agenda length chosen before a change of protocol. It is restored for the next protocol that has an agenda of that length. */
  let change = $state.raw<{ readonly from: number; readonly agenda: readonly MeetingStep[] } | null>(null);
  const wanted = $derived(change !== null && isCurrent(change.agenda) ? change.from : minutesOf(steps));

  function chooseProtocol(select: HTMLSelectElement): void {
    const [id = protocol, wantsSequel] = select.value.split(' ');
    const { outline, lecture } = protocolIn(protocols, { protocol: id });
    // The menu shows only what the server has stored.
    select.value = subject;
    change = {
      from: wanted,
      agenda: wantsSequel && lecture?.sequel ? lecture.sequel.steps() : nearestAgenda(outline, wanted, earlier),
    };
    choose(change.agenda, id);
  }
</script>

<select
  class="select wide-select"
  aria-label={m.plan_protocol()}
  value={subject}
  onchange={({ currentTarget }) => chooseProtocol(currentTarget)}
>
  {#each protocols as { outline: { id }, cast, lecture } (id)}
    <option value={id}>{cast.title()}</option>
    {#if lecture?.sequel}<option value="{id} sequel">{lecture.sequel.title()}</option>{/if}
  {/each}
</select>
<div class="line-1" role="group" aria-label={m.plan_length()}>
  {#each agendas as agenda (agenda)}
    {const minutes = $derived(minutesOf(agenda))}
    <button class="button small" aria-pressed={isCurrent(agenda)} onclick={() => choose(agenda, protocol, onchosen)}>
      {minutes === 0 ? m.plan_free() : m.lesson_minutes({ minutes })}
    </button>
  {/each}
</div>
{#if wanted !== minutesOf(steps)}
  <p class="small" role="status">
    {m.plan_other_length({ minutes: minutesOf(steps) })}
  </p>
{/if}
{#if asked !== null}
  <ReplaceAgenda meeting={view.meeting} onreplace={asked} onkeep={() => (asked = null)} />
{/if}

<style>
  .button {
    flex: auto;
    padding: 0 var(--s-1);
  }
  .button[aria-pressed='true'] {
    background: var(--sunk);
    box-shadow: inset 0 -3px var(--action);
  }
</style>
