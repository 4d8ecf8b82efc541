<script lang="ts">
  import type { Snippet } from 'svelte';
  import Later from '../../parts/Later.svelte';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { DebriefPlace } from '../../../shared/wire/debrief.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import ArrivalCard from '../ArrivalCard.svelte';
  import RehearseButton from '../rehearsal/RehearseButton.svelte';
  import type { BoardView } from '../rooms/board-view.svelte.ts';
  import type { Tab } from '../tabs.ts';
  import NextMeeting from '../term/NextMeeting.svelte';
  import type { FirstShow } from './first-show.svelte.ts';
  import SeatsNow from './SeatsNow.svelte';
  import WhoIsHere from './WhoIsHere.svelte';
  import { classPart } from '../../class/load-parts.ts';

  /** Shows the content for the class's current step. */
  interface Props {
    model: ClassModel;
    view: DeskView;
    look: BoardView;
    first: FirstShow;
    /** Switches to another tab of the dashboard. */
    ontab: (tab: Tab) => void;
    /** Opens the room with this code. */
    onroom: (code: string) => void;
    /** Starts a debrief of a game with the whole class. */
    onlead: (session: string, from: DebriefPlace) => void;
    /** Shown below the arrivals: the roster, the records and the personal links. */
    lists: Snippet;
    /** The instructor's link and passphrase. */
    access: Snippet;
  }
  let { model, view, look, first, ontab, onroom, onlead, lists, access }: Props = $props();

  const lecture = $derived(classPart(view.settings.room, 'dashboard')?.lecture);
  const step = $derived(view.plan.steps[view.plan.at]?.kind ?? 'arrive');
</script>

{#snippet ticket()}
  <Later part={() => import('./TicketNow.svelte')}>
    {#snippet children(TicketNow)}<TicketNow {model} {view} />{/snippet}
  </Later>
{/snippet}

{#if step === 'arrive'}
  <ArrivalCard {view} />
  <RehearseButton {view} />
{/if}
{#if view.discussion !== null}
  {@const { discussion } = view}
  <Later part={() => import('./DiscussNow.svelte')}>
    {#snippet children(DiscussNow)}<DiscussNow {model} {view} {discussion} {onlead} />{/snippet}
  </Later>
{/if}
<Later part={() => import('./NotesNow.svelte')}>
  {#snippet children(NotesNow)}{#if lecture !== undefined}<NotesNow {model} {view} {lecture} />{/if}{/snippet}
</Later>
{#if step === 'arrive'}
  {@render access()}
  <WhoIsHere {view} />
  {@render lists()}
{:else if step === 'brief'}
  <WhoIsHere {view} />
{:else if step === 'warm-up'}
  <Later part={() => import('./WarmUpNow.svelte')}>
    {#snippet children(WarmUpNow)}<WarmUpNow {model} {view} />{/snippet}
  </Later>
{:else if step === 'ticket'}
  {@render ticket()}
{:else if step === 'sit'}
  <SeatsNow {view} onchange={() => ontab('seats')} />
{:else if step === 'missions' || step === 'play' || step === 'ask'}
  <Later part={() => import('./GameNow.svelte')}>
    {#snippet children(GameNow)}
      <GameNow {model} {view} {onroom} />
    {/snippet}
  </Later>
{:else if step === 'look-back'}
  <Later part={() => import('./LookNow.svelte')}>
    {#snippet children(LookNow)}
      <LookNow {model} {view} {first} {onlead} />
    {/snippet}
  </Later>
{:else if step === 'end'}
  <NextMeeting {model} {view} />
  {@render access()}
  {#if view.ticket.revisit.length > 0}{@render ticket()}{/if}
  <Later part={() => import('../gradebook/Gradebook.svelte')}>
    {#snippet children(Gradebook)}
      <Gradebook {model} {view} only={{ meeting: view.meeting }} />
    {/snippet}
  </Later>
{/if}
