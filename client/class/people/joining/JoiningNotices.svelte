<script lang="ts">
  import type { JoiningRule } from '#shared/class/base/people.ts';
  import Notice from '#client/game/room/notices/Notice.svelte';
  import { m } from '#messages';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { hidden } from '../../base/hidden.svelte.ts';

  /** Says who can't get into the meeting, because the class is locked or takes no new names, and lets them in. */
  let { model, view }: DashboardProps = $props();

  /** The `moment` at which the notice was closed. It returns when somebody else is turned away. */
  let dismissed = $state('');
  /** The rule that was chosen here. The instructor may want it only until everybody is in. */
  let allowed = $state<JoiningRule | null>(null);

  const lockedOut = $derived(view.lockedOut ?? []);
  const turnedAway = $derived(view.recess ? 0 : (view.turnedAway ?? 0));
  const moment = $derived([view.meeting, view.sittings?.length, turnedAway].join());
  const hasRoster = $derived(view.roster.length > 0);

  /** The second click of a double click would land on the button that takes this one's place. */
  async function setRule({ detail }: MouseEvent, joining: JoiningRule): Promise<void> {
    if (detail > 1 || (await model.teach({ type: 'set-joining', joining })) !== null) return;
    allowed = joining === 'nobody' ? null : joining;
  }

  function letIn(): void {
    void model.ask('records', { command: { type: 'let-in', students: lockedOut.map(({ student }) => student) } });
  }
</script>

{#if lockedOut.length > 0}
  {const name = $derived(hidden.names || lockedOut.length > 1 ? null : lockedOut[0]?.name)}
  <Notice icon="person">
    {name ? m.joining_locked_out_named({ name }) : m.joining_locked_out({ count: lockedOut.length })}
    {#snippet action()}<button class="button" onclick={letIn}>{m.joining_let_in()}</button>{/snippet}
  </Notice>
{/if}
{#if view.joining === allowed}
  <Notice icon="check" onclose={() => (allowed = null)}>
    {allowed === 'roster' ? m.joining_allowed_roster() : m.joining_allowed_anybody()}
    {#snippet action()}
      <button class="button" onclick={(event) => void setRule(event, 'nobody')}>{m.joining_stop()}</button>
    {/snippet}
  </Notice>
{:else if turnedAway > 0 && moment !== dismissed}
  <Notice icon="person" onclose={() => (dismissed = moment)}>
    {(model.may('co-instructor') ? m.joining_turned_away : m.joining_turned_away_ask)({ count: turnedAway })}
    {#snippet action()}
      {#if model.may('co-instructor')}
        <button class="button" onclick={(event) => void setRule(event, hasRoster ? 'roster' : 'anybody')}>
          {hasRoster ? m.joining_allow_roster() : m.joining_allow_anybody()}
        </button>
      {/if}
    {/snippet}
  </Notice>
{/if}
