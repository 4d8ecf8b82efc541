<script lang="ts">
  import { seatsOf, type Seat } from '../../../../../shared/engine/game/seats.ts';
  import { mistakesIn, type PlayerLog } from '../../../../../shared/protocols/paxos/replay/retry.ts';
  import { withBase } from '../../../../platform/browser/base.ts';
  import { m } from '../../../../platform/i18n/generated/messages.js';
  import { castHere } from '../../../../ui/parts/cast.ts';
  import Choice from '../../../../ui/parts/Choice.svelte';
  import Dialog from '../../../../ui/parts/Dialog.svelte';
  import Icon from '../../../../ui/parts/Icon.svelte';
  import type { Session } from '../../../../replay/viewer/open-session.ts';
  import type { Viewpoint } from '../../../../replay/viewer/track.ts';
  import { logOf } from '../../replayed-session.ts';
  import PlayOn from './PlayOn.svelte';

  /** Offers two ways to try again: fork the game here with bots, or retry one seat's mistakes. */
  interface Props {
    session: Session;
    /** The session's id in the library. Null if it is not stored. */
    id: string | null;
    seq: number;
    as: Viewpoint;
  }
  let { session, id, seq, as }: Props = $props();

  const cast = castHere();

  /** The seq at which the dialog was opened. */
  let asked = $state<number | null>(null);
  let seat = $state<Seat | null>(null);

  function ask(): void {
    [asked, seat] = [seq, as === 'all' ? null : as];
  }
</script>

{#snippet mistakes(log: PlayerLog, search: string)}
  {#if id !== null && mistakesIn(log).length > 0}
    <a class="button" href={withBase(`/replay/${encodeURIComponent(id)}/retry${search}`)}>
      <Icon name="duel" />{m.retry_entry()}
    </a>
  {/if}
{/snippet}

{#if session.kind === 'own'}
  {@render mistakes(session.log as PlayerLog, '')}
{:else}
  <button class="button" onclick={ask}><Icon name="fork" />{m.retry_title()}</button>
  {#if asked !== null}
    {@const from = asked}
    <Dialog title={from === 0 ? m.fork_title_start() : m.fork_title({ seq: from })} onclose={() => (asked = null)}>
      <p>{m.fork_words()}</p>
      <Choice
        legend={m.fork_seat()}
        options={[
          [null, m.fork_watch(), m.fork_hint_watch()],
          ...seatsOf(session.record.header.armies).map((one) => [one, cast.label(one), m.fork_hint_seat()] as const),
        ]}
        value={seat}
        onchange={(one: Seat | null) => (seat = one)}
      />
      <p class="small quiet">{m.fork_words_bots()}</p>
      <p class="wrap-2">
        <PlayOn {session} seq={from} {seat} primary />
        {#if seat !== null}{@render mistakes(logOf(session, seat), `?as=${seat}`)}{/if}
      </p>
    </Dialog>
  {/if}
{/if}
