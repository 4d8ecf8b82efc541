<script lang="ts">
  import { untrack } from 'svelte';
  import { quorumOf } from '#shared/engine/game/seats.ts';
  import { m } from '#messages';
  import { Lazy } from '../../platform/browser/lazy.svelte.ts';
  import { progress } from '../progress/progress.svelte.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import Later from '../../ui/parts/Later.svelte';
  import Explorable from './Explorable.svelte';
  import { keepPageState } from './page-state.svelte.ts';
  import NetworkPicture from './NetworkPicture.svelte';
  import NextInCourse from '../lessons/NextInCourse.svelte';
  import { broadcast, valleyPictureOf, REPLICAS, replicaValue, type Message } from './opening-messages.ts';

  /**
   * A track's first page. The student makes three replicas disagree. On Paxos's track, the picture then turns into
   * the valley, where the student gets a time chosen. Raft has no officers, so its next page introduces its own cast.
   */
  let { id = 'replicas' }: { id?: 'replicas' | 'last-seat' } = $props();

  const CAPTIONS = {
    write: { heading: m.replicas_write_heading, words: m.replicas_write },
    race: { heading: m.replicas_race_heading, words: m.replicas_race },
    agree: { heading: m.replicas_agree_heading, words: m.replicas_agree },
    disagree: { heading: m.replicas_disagree_heading, words: m.replicas_disagree },
    cast: { heading: m.replicas_cast_heading, words: m.replicas_cast },
    choose: { heading: m.replicas_choose_heading, words: m.replicas_choose },
    chosen: { heading: m.replicas_chosen_heading, words: m.replicas_chosen },
  };
  type Step = keyof typeof CAPTIONS;

  const FIRST = '06:00';

  let step = $state<Step>('write');
  let arrived = $state.raw<readonly Pick<Message, 'from' | 'to'>[]>([]);
  let accepted = $state.raw<readonly number[]>([]);
  const isOver = $derived(step === (id === 'replicas' ? 'chosen' : 'disagree'));
  keepPageState(
    untrack(() => id),
    {
      read: () => ({ step, arrived, accepted }),
      restore(saved) {
        ({ step, arrived, accepted } = saved);
        // Up to 0.6.0, the saved state had a lost message instead of a list of arrivals.
        if (['lose', 'disagree'].includes(step) && arrived.length === 0) step = 'race';
      },
      isAtEnd: () => isOver,
    },
  );
  $effect(() => {
    if (isOver) progress.finish(id);
  });

  /** The valley is several taps away, so the course opens without its board, and the first tap fetches it. */
  const board = new Lazy(() => import('../puzzles/PuzzleBoard.svelte'));
  $effect(() => {
    if (id === 'replicas' && step !== 'write') board.prefetch();
  });

  const valley = $derived(step === 'cast' || step === 'choose' || step === 'chosen');

  const messages = $derived.by(() => {
    if (valley) {
      const letters = broadcast(1, FIRST, (to) => (accepted.includes(to) ? 'delivered' : 'travelling'));
      return letters.toSorted((a, b) => accepted.indexOf(a.to) - accepted.indexOf(b.to));
    }
    const rankOf = ({ from, to }: Message): number => arrived.findIndex((one) => one.from === from && one.to === to);
    return [m.replicas_first(), m.replicas_second()]
      .flatMap((name, index) => broadcast(index + 1, name, () => (step === 'write' ? 'unsent' : 'travelling')))
      .map((one): Message => (rankOf(one) < 0 ? one : { ...one, fate: 'delivered' }))
      .toSorted((a, b) => rankOf(a) - rankOf(b));
  });

  const words = $derived.by(() => {
    const number = step === 'race' ? arrived.at(-1)?.to : undefined;
    if (number === undefined) return CAPTIONS[step].words();
    const isLate = arrived.filter(({ to }) => to === number).length > 1;
    return (isLate ? m.replicas_late : m.replicas_sold)({ number, name: replicaValue(number, messages) ?? '' });
  });

  function book({ from, to }: Message): void {
    arrived = [...arrived, { from, to }];
    const buyers = REPLICAS.flatMap((replica) => replicaValue(replica, messages) ?? []);
    if (buyers.some((buyer) => buyer !== buyers[0])) step = 'disagree';
    else if (buyers.length === REPLICAS.length) step = 'agree';
  }

  function race(): void {
    step = 'race';
    arrived = [];
  }

  function deliver(general: string): void {
    accepted = [...accepted, Number(general)];
    step = accepted.length >= quorumOf(REPLICAS.length) ? 'chosen' : 'choose';
  }
</script>

{#snippet onward(label: string, onclick: () => void)}
  <button class="button primary main-button" {onclick}>{label}<Icon name="forward" /></button>
{/snippet}

<Explorable heading={CAPTIONS[step].heading({ value: FIRST })} {words}>
  {#if valley}
    {#if board.value === undefined}
      <Later part={async () => ({ default: await board.load() })} />
    {:else}
      <board.value
        picture={valleyPictureOf(messages, m.replicas_red())}
        onmove={step === 'chosen' ? undefined : deliver}
      />
    {/if}
  {:else}
    <NetworkPicture {messages} ondeliver={step === 'race' ? book : undefined} />
  {/if}
  {#snippet action()}
    {#if step === 'write'}
      {@render onward(m.replicas_write_button(), race)}
    {:else if step === 'agree'}
      {@render onward(m.keep_again(), race)}
    {:else if isOver}
      <NextInCourse after={id} />
    {:else if step === 'disagree'}
      {@render onward(m.replicas_disagree_button(), () => (step = 'cast'))}
    {/if}
  {/snippet}
</Explorable>
