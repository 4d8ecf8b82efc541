<script lang="ts">
  import type { ColleagueView } from '#shared/wire/class-view.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { m } from '#messages';
  import ColleagueDialog from './ColleagueDialog.svelte';
  import { positionWords, teacherName } from './team-words.ts';

  let { model, view }: DashboardProps = $props();

  const uid = $props.id();
  const team = $derived(view.team?.filter(({ name, revoked }) => name !== null || !revoked) ?? []);
  let opened = $state.raw<ColleagueView | 'new' | null>(null);
</script>

<p class="readable muted">{m.team_words()}</p>
{#each team as one (one.id)}
  <div class="spread ruled">
    <p class="breaks" id="{uid}-{one.id}">
      <bdi class="bold" translate="no">{teacherName(view, one.id)}</bdi><br />
      <span class="small muted">{one.revoked ? m.team_revoked() : positionWords(one)}</span>
    </p>
    <button class="button" aria-haspopup="dialog" aria-describedby="{uid}-{one.id}" onclick={() => (opened = one)}>
      {m.team_manage()}
    </button>
  </div>
{/each}
<p><button class="button" aria-haspopup="dialog" onclick={() => (opened = 'new')}>{m.team_add()}</button></p>
{#if opened !== null}
  <ColleagueDialog {model} {view} colleague={opened === 'new' ? null : opened} onclose={() => (opened = null)} />
{/if}
