<script lang="ts">
  import { isAcceptor, proposersOf, type Seat } from '../../../../shared/game/seats.ts';
  import { mayAccuse } from '../../../../shared/paxos/march/decide.ts';
  import { SIGNALS } from '../../../../shared/paxos/march/events.ts';
  import { atFort } from '../../../../shared/paxos/march/header.ts';
  import { ARRESTED } from '../../../../shared/paxos/march/view.ts';
  import { m } from '../../../i18n/generated/messages.js';
  import Badge from '../../../parts/Badge.svelte';
  import { castHere } from '../../../parts/cast.ts';
  import Dialog from '../../../parts/Dialog.svelte';
  import Icon from '../../../parts/Icon.svelte';
  import HowToPlay from '../HowToPlay.svelte';
  import { fortName, sayWords } from '../words.ts';
  import type { AtDesk } from './at-desk.ts';

  /** The foot of every desk: what a player can say to the others, and the rules. */
  let { play, submission, fort, now }: AtDesk = $props();

  const cast = castHere();
  const name = $derived(fortName(play.header.march, fort));
  const isMute = $derived(now < play.view.signalAt || atFort(play.view.pages, fort).order !== null);
  let dialog = $state<'rules' | 'accuse' | null>(null);

  function accuse(seat: Seat): void {
    dialog = null;
    submission.submit({ type: 'accuse', seat });
  }
</script>

<div class="foot">
  <div role="group" aria-label={m.march_signals({ fort: name })}>
    {#each isAcceptor(play.seat) ? (['help'] as const) : SIGNALS as say (say)}
      <button
        class="button plain"
        type="button"
        aria-disabled={isMute}
        onclick={() => isMute || submission.submit({ type: 'signal', fort, say })}
      >
        “{isAcceptor(play.seat) ? m.march_at({ fort: name, what: sayWords(say) }) : sayWords(say)}”
      </button>
    {/each}
  </div>
  {#if mayAccuse(play.view, now)}
    <button class="button" type="button" onclick={() => (dialog = 'accuse')}>{m.march_accuse()}</button>
  {/if}
  <button class="button plain square" type="button" aria-label={m.lobby_rules()} onclick={() => (dialog = 'rules')}>
    <Icon name="rules" />
  </button>
</div>

{#if dialog === 'rules'}
  <Dialog title={m.lobby_rules()} onclose={() => (dialog = null)} low><HowToPlay armies={play.header.armies} /></Dialog>
{:else if dialog === 'accuse' && mayAccuse(play.view, now)}
  <Dialog title={m.march_accuse_title()} onclose={() => (dialog = null)} low>
    <div class="stack-2">
      <p>{m.march_accuse_words({ count: ARRESTED })}</p>
      {#each proposersOf(play.header.armies).filter((seat) => seat !== play.seat) as seat (seat)}
        <button class="button breaks" type="button" onclick={() => accuse(seat)}>
          <Badge {seat} />{cast.sentence(cast.label(seat))}
        </button>
      {/each}
    </div>
  </Dialog>
{/if}

<style>
  .foot,
  .foot > div {
    display: flex;
    flex: 1;
  }
  .foot {
    width: 100%;
    max-width: 40rem;
    margin: 0 auto;
    padding: 0 var(--s-2);
  }
  .foot .button {
    padding-inline: 0.375rem;
    white-space: nowrap;
  }
  .foot .button[aria-disabled='true'] {
    border-color: transparent;
    background: none;
    font-weight: 400;
  }
</style>
