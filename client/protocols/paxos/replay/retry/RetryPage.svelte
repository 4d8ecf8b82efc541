<script lang="ts">
  import { tick } from 'svelte';
  import { SvelteSet } from 'svelte/reactivity';
  import { withBase } from '#client/platform/browser/base.ts';
  import { focusContent } from '#client/platform/browser/keep-focus.ts';
  import { goBack, route, queryParam } from '#client/platform/browser/navigation.ts';
  import { m } from '#messages';
  import { playableProtocols } from '#client/protocol.ts';
  import ReplayNote from '#client/replay/viewer/ReplayNote.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import WithProtocol from '#client/ui/parts/WithProtocol.svelte';
  import { ruleWords } from '#client/ui/words/by-id.ts';
  import RetrySeat from './RetrySeat.svelte';
  import { isSolved, noteSolved, ownRetryTasks, tasksIn, type RetryTask } from './tasks.ts';

  /** The mistakes of one game, one at a time. Without an id, those of every game that this browser has played. */
  const protocols = playableProtocols();
  const id = $derived(route.params.id);
  const found = $derived(open(id, queryParam('as') ?? ''));
  const replay = $derived(id === undefined ? '/replay' : `/replay/${encodeURIComponent(id)}`);

  let all = $state.raw<readonly RetryTask[]>([]);
  let rule = $state('any');
  const solved = new SvelteSet<RetryTask>();

  const rulesOf = ({ mistake }: RetryTask): readonly string[] => mistake.remarks.map((remark) => remark.rule);
  const rules = $derived(
    [...new Set(all.flatMap(rulesOf))].sort((a, b) => a.localeCompare(b, 'en', { numeric: true })),
  );
  const tasks = $derived(all.filter((one) => rule === 'any' || rulesOf(one).includes(rule)));
  // Storage isn't reactive, so solving a mistake doesn't move on from it.
  let task = $derived(tasks.find((one) => !isSolved(one)) ?? tasks[0]);
  const at = $derived(tasks.findIndex((one) => one === task));
  const following = $derived(tasks.slice(at + 1).find((one) => !solved.has(one)));

  /** False if there is no such game. */
  async function open(game: string | undefined, as: string): Promise<boolean> {
    const listed = await (game === undefined ? ownRetryTasks(protocols) : tasksIn(protocols, game, as));
    all = listed ?? [];
    rule = 'any';
    for (const one of all.filter(isSolved)) solved.add(one);
    return listed !== null;
  }

  async function go(to: RetryTask | undefined): Promise<void> {
    task = to;
    await tick();
    focusContent();
  }

  function solve(one: RetryTask): void {
    solved.add(one);
    noteSolved(one);
  }

  /** Returns to the dawn, the debrief or the replay that led here. A new tab has none. */
  function leave(event: MouseEvent): void {
    if (history.length === 1) return;
    event.preventDefault();
    void goBack();
  }
</script>

{#snippet menu()}
  <a class="button plain" href={withBase(replay)}>{id === undefined ? m.library_title() : m.library_replay()}</a>
  {#if rules.length > 1}
    <select class="select" aria-label={m.retry_rule()} bind:value={rule}>
      <option value="any">{m.retry_every_rule()}</option>
      {#each rules as one (one)}<option value={one}>{ruleWords(one)}</option>{/each}
    </select>
  {/if}
{/snippet}

{#snippet step(to: RetryTask | undefined, label: string, sign: string)}
  <button class="button plain square large" aria-label={label} disabled={!to} onclick={() => go(to)}>{sign}</button>
{/snippet}

{#snippet top()}
  <nav aria-label={m.retry_title()}>
    <a class="button plain square" href={withBase(replay)} aria-label={m.retry_leave()} onclick={leave}>
      <Icon name="close" />
    </a>
    <p class="small">
      <b>{m.retry_title()}</b>
      {m.retry_progress({ at: at + 1, count: tasks.length, solved: tasks.filter((one) => solved.has(one)).length })}
    </p>
    {#if tasks.length > 1}
      {@render step(tasks[at - 1], m.retry_back(), '‹')}{@render step(tasks[at + 1], m.retry_skip(), '›')}
    {/if}
  </nav>
{/snippet}

{#snippet next()}
  {#if following}
    <button class="button primary main-button" onclick={() => go(following)}>{m.retry_next()}</button>
  {:else}
    <a class="button primary main-button" href={withBase(replay)} onclick={leave}>{m.retry_leave()}</a>
  {/if}
{/snippet}

{#await found}
  <ReplayNote title={m.retry_title()}><p role="status">{m.library_opening()}</p></ReplayNote>
{:then exists}
  {#if task === undefined}
    <ReplayNote title={m.retry_title()}>
      <p role={exists ? undefined : 'alert'}>{exists ? m.retry_none() : m.replay_unknown()}</p>
      <p><a class="button primary" href={withBase('/replay')}>{m.replay_to_library()}</a></p>
    </ReplayNote>
  {:else}
    {const current = $derived(task)}
    <WithProtocol of={{}}>
      {#key current}<RetrySeat task={current} onsolved={() => solve(current)} {menu} {top} {next} />{/key}
    </WithProtocol>
  {/if}
{:catch}
  <ReplayNote title={m.retry_title()}><p role="alert">{m.replay_failed()}</p></ReplayNote>
{/await}

<style>
  nav {
    display: flex;
    align-items: center;
    padding-inline: var(--s-1);
    background: var(--sunk);
  }
  nav p {
    flex: 1;
    line-height: 1.2;
  }
  b {
    display: block;
  }
  select {
    max-width: 100%;
  }
</style>
