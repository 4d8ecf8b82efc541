<script lang="ts">
  import { untrack } from 'svelte';
  import { SANDBOX_CHOICES, type DesignLine } from '#shared/protocols/paxos/puzzles/design.ts';
  import type { Types } from '#shared/protocols/paxos/puzzles/model.ts';
  import {
    challengeOf,
    GENERAL_COUNTS,
    OFFICER_COUNTS,
    sandboxQuery,
    readSandboxQuery,
    type Sandbox,
  } from '#shared/protocols/paxos/puzzles/sandbox.ts';
  import { siteAddress } from '#client/platform/browser/public-url.svelte.ts';
  import { CopyToClipboard } from '#client/platform/browser/clipboard.svelte.ts';
  import { queryParam, setSandboxQuery } from '#client/platform/browser/navigation.ts';
  import { m } from '#messages';
  import NextInCourse from '#client/learning/lessons/NextInCourse.svelte';
  import { progress } from '#client/learning/progress/progress.svelte.ts';
  import Choice from '#client/ui/parts/Choice.svelte';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import AttackScreen from '#client/learning/puzzles/AttackScreen.svelte';
  import { PuzzleAttack } from '#client/learning/puzzles/attempt.svelte.ts';
  import Note from '#client/learning/puzzles/Note.svelte';
  import PuzzleFrame from '#client/learning/puzzles/PuzzleFrame.svelte';
  import ReplayLink from '#client/learning/puzzles/ReplayLink.svelte';
  import Screen from '#client/learning/puzzles/Screen.svelte';
  import Battle from '#client/learning/workshop/Battle.svelte';
  import DesignEditor from '#client/learning/workshop/DesignEditor.svelte';
  import { designFaultWords } from '#client/learning/workshop/kit.ts';
  import { kit } from './kit.ts';

  const linked = readSandboxQuery(queryParam);
  let sandbox = $state.raw(linked.sandbox);
  let attempt = $state.raw(new PuzzleAttack(kit.board, challengeOf(linked.sandbox), linked.moves));
  let stage = $state<'rules' | 'attack'>(linked.moves.length > 0 && linked.isWhole ? 'attack' : 'rules');
  let isSearching = $state(false);
  let isSharing = $state(false);
  let field = $state<HTMLInputElement>();
  const copying = new CopyToClipboard();

  const query = $derived(sandboxQuery(sandbox, attempt.moves));
  const link = $derived(`${siteAddress()}/sandbox?${String(new URLSearchParams(query))}`);

  $effect(() => {
    const shown = query;
    void untrack(() => setSandboxQuery(shown));
  });
  $effect(() => {
    if (attempt.isWon || isSearching) progress.finish('sandbox');
  });

  function change(changes: Partial<Sandbox>): void {
    sandbox = { ...sandbox, ...changes };
    attempt = new PuzzleAttack(kit.board, challengeOf(sandbox));
  }

  function rewrite(line: string, choice: string): void {
    if (sandbox.design[line as DesignLine] !== choice) change({ design: { ...sandbox.design, [line]: choice } });
  }

  function share(): void {
    copying.done = null;
    isSharing = true;
  }

  function keep(shown: PuzzleAttack<Types>): void {
    attempt = shown;
    stage = 'attack';
    isSearching = false;
  }
</script>

{#snippet rulesButton()}<button class="button" onclick={() => (stage = 'rules')}>{m.sandbox_rules()}</button>{/snippet}
{#snippet backButton()}
  <button class="button primary" onclick={() => (isSearching = false)}>
    {m.sandbox_back()}
  </button>
{/snippet}
{#snippet shareButton()}
  <button class="button square" aria-label={m.sandbox_share()} onclick={share}><Icon name="share" /></button>
{/snippet}

<PuzzleFrame
  id="sandbox"
  title={m.sandbox_title()}
  score={stage === 'attack' && !isSearching ? m.puzzle_moves({ count: attempt.moves.length }) : ''}
>
  {#if isSearching}
    <Battle
      {kit}
      design={sandbox.design}
      attack={attempt.challenge}
      played={stage === 'attack' ? attempt.moves : []}
      down={1}
      won={backButton}
      onleave={() => (isSearching = false)}
    >
      {#snippet lost(_, split)}
        {#if split !== null}<button class="button" onclick={() => keep(split)}>{m.sandbox_keep()}</button>{/if}
        {@render backButton()}
      {/snippet}
    </Battle>
  {:else if stage === 'rules'}
    <Screen heading={m.sandbox_heading()} isWide>
      {#if !linked.isWhole && sandbox === linked.sandbox}<Note tone="bad">{m.sandbox_link_damaged()}</Note>{/if}
      <p>{m.sandbox_words()}</p>
      <DesignEditor {kit} design={sandbox.design} choices={SANDBOX_CHOICES} seed="sandbox" onpick={rewrite} />
      <div class="wrap-2-4">
        <Choice
          legend={m.sandbox_generals()}
          options={GENERAL_COUNTS.map((n) => [n, String(n)])}
          value={sandbox.generals}
          onchange={(generals: number) => change({ generals })}
        />
        <Choice
          legend={m.sandbox_officers()}
          options={OFFICER_COUNTS.map((n) => [n, String(n)])}
          value={sandbox.officers}
          onchange={(officers: number) => change({ officers })}
        />
      </div>
      {#if progress.isDone('sandbox')}<NextInCourse after="sandbox" primary={false} />{/if}
      {#snippet actions()}
        {@render shareButton()}
        <button class="button" onclick={() => (stage = 'attack')}>{m.sandbox_by_hand()}</button>
        <button class="button primary" onclick={() => (isSearching = true)}>{m.workshop_face()}</button>
      {/snippet}
    </Screen>
  {:else}
    <AttackScreen
      {attempt}
      intro={m.puzzle_how()}
      won={{
        heading: m.puzzle_won({ count: attempt.moves.length }),
        words: attempt.isWon
          ? designFaultWords(kit, sandbox.design, {
              line: kit.lineAtFault(sandbox.design, attempt.challenge, attempt.moves),
              goal: 'split',
            })
          : '',
      }}
    >
      {#snippet unaided()}
        {@render rulesButton()}
        <button class="button" onclick={() => (isSearching = true)}>{m.sandbox_search()}</button>
        {@render shareButton()}
      {/snippet}
      {#snippet onward()}
        <button class="button" onclick={() => attempt.undo()}>{m.puzzle_undo()}</button>
        <ReplayLink {attempt} id="sandbox" title={m.sandbox_title()} />
        {@render rulesButton()}{@render shareButton()}
      {/snippet}
    </AttackScreen>
  {/if}

  {#if isSharing}
    <Dialog title={m.sandbox_share()} onclose={() => (isSharing = false)} low>
      <label class="stack-1">
        {m.sandbox_share_words()}<input class="link-text" readonly value={link} bind:this={field} />
      </label>
      <button class="button primary" onclick={() => void copying.copy(link, () => field)}>
        <Icon name="copy" />{m.room_copy()}
      </button>
      <p class="no-gap" role="status">
        {#if copying.done === 'yes'}{m.share_copied()}{:else if copying.done === 'no'}{m.room_copy_by_hand()}{/if}
      </p>
    </Dialog>
  {/if}
</PuzzleFrame>
