<script lang="ts">
  import { tick, type Snippet } from 'svelte';
  import { m } from '#messages';
  import { provideCast } from '../../ui/parts/cast.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import WithViewer from '../../ui/parts/WithViewer.svelte';
  import { playableProtocols } from '../../protocol.ts';
  import type { Names } from '../../ui/words/named-cast.ts';
  import { fortNames, fortSession } from './forts.ts';
  import { settingOf, type FullSession, type Session } from './open-session.ts';

  /** Shows a night's road, and hands the fort that is picked to `children`. An ordinary game goes straight to them. */
  interface Props {
    session: Session;
    /** The open fort. Null while the whole road is shown. */
    fort: number | null;
    onselect: (fort: number | null) => void;
    names: Names;
    actions?: Snippet;
    /** Shown at the end of an open fort's bar. */
    status?: Snippet;
    children: Snippet<[Session]>;
  }
  let { session, fort, onselect, names, actions, status, children: present }: Props = $props();

  provideCast(
    () => settingOf(session),
    () => names,
  );
  const protocols = playableProtocols();
  const { road } = $derived(session.protocol);
  const forts = $derived(fortNames(session));

  let root = $state<HTMLElement>();

  /** Opens a fort or the road. The control that was used disappears, so the focus moves to its counterpart in the new view. */
  async function go(to: number | null): Promise<void> {
    const target = to === null ? `[data-fort="${fort}"]` : 'select';
    onselect(to);
    await tick();
    scrollTo({ top: 0 });
    root?.querySelector<HTMLElement>(target)?.focus({ preventScroll: true });
  }
  const onopen = (to: number): void => void go(to);

  async function download(night: FullSession): Promise<void> {
    const { downloadForts } = await import('./download-forts.ts');
    downloadForts(night);
  }
</script>

{#if road === undefined}
  {@render present(session)}
{:else if fort === null}
  <div class="page-body medium stack-4 one-column" bind:this={root}>
    {#if session.kind === 'own'}
      <road.Known log={session.log} {onopen} />
    {:else}
      <road.Result night={session} {onopen} />
    {/if}
    <div class="wrap-2 screen-only">
      {@render actions?.()}
      {#if session.kind === 'record'}
        <button class="button" onclick={() => void download(session)}><Icon name="save" />{m.fort_save_all()}</button>
      {/if}
    </div>
  </div>
{:else}
  <nav class="row-2 screen-only" aria-label={m.fort_all()} bind:this={root}>
    <button class="button plain" onclick={() => void go(null)}><Icon name="back" />{m.fort_all()}</button>
    <select class="select" aria-label={m.fort_label()} bind:value={() => fort, onselect}>
      {#each forts as name, i (i)}<option value={i + 1}>{name}</option>{/each}
    </select>
    {@render status?.()}
  </nav>
  {#key fort}
    {#await fortSession(protocols, session, fort)}
      <p class="muted waiting-note" role="status">{m.replay_opening()}</p>
    {:then game}
      {#if game === null}
        <p class="waiting-note" role="alert">{m.fort_unknown()}</p>
      {:else}
        <WithViewer of={settingOf(game)}>{@render present(game)}</WithViewer>
      {/if}
    {:catch}
      <p class="fault-text waiting-note" role="alert">{m.replay_failed()}</p>
    {/await}
  {/key}
{/if}

<style>
  nav {
    padding: 2px var(--s-1);
    border-bottom: 1px solid var(--edge);
  }
  nav > * {
    flex: none;
  }
</style>
