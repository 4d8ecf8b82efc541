<script lang="ts">
  import type { Account } from '#shared/protocols/paxos/account/account.ts';
  import type { BattleDawnProps } from '#client/game/room/protocol-parts.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';

  /** A general's secret guess. `isRevealed`: every round is face up, so the guess can be marked. */
  interface Props {
    guess: BattleDawnProps['predictions'][number] | undefined;
    account: Account;
    isRevealed: boolean;
  }
  let { guess, account, isRevealed }: Props = $props();

  const isJudged = $derived(isRevealed && account.outcome !== 'broken' && !account.isStopped);
</script>

{#if guess !== undefined}
  {const isRight = $derived(guess.stands === (account.chosen[0]?.value === guess.value))}
  <p class={['guess small', isJudged && (isRight ? 'right' : 'wrong')]}>
    {#if isJudged}<Icon name={isRight ? 'check' : 'close'} />{/if}
    {(guess.stands ? m.guess_said_stands : m.guess_said_falls)(guess)}
    {#if isJudged}<span class="hidden">{isRight ? m.guess_right() : m.guess_wrong()}</span>{/if}
  </p>
{/if}

<style>
  .guess {
    justify-self: center;
    min-width: 0;
    padding: 1px 2px;
    border: 1px dashed var(--line);
    border-radius: var(--r-control);
    line-height: 1.15;
    text-align: center;
  }
  .guess :global(.icon) {
    display: inline-block;
    width: 0.9em;
    height: 0.9em;
    vertical-align: -0.1em;
  }
  .right {
    border: 1px solid var(--army-3);
    background: var(--army-3-soft);
  }
  .wrong {
    color: var(--ink-2);
  }
</style>
