<script lang="ts">
  import type { Slide } from '../../../shared/class/plan.ts';
  import { broadcast } from '../../course/opening-messages.ts';
  import OpeningPicture from '../../course/OpeningPicture.svelte';
  import { m } from '../../i18n/generated/messages.js';
  import { SLIDE_TITLES } from '../plan/plan-words.ts';
  import SlideRound from '../../paxos/class/SlideRound.svelte';

  /** A slide of the briefing. It is laid out at one size and scaled to fit, so the dashboard's preview is exact. */
  let { slide }: { slide: Slide } = $props();

  const WIDTH = 1280;
  const HEIGHT = 720;

  const POINTS = {
    problem: [m.slide_problem_agree, m.slide_problem_letters, m.slide_problem_goal],
    purpose: [m.slide_purpose_replicas, m.slide_purpose_log, m.slide_purpose_systems],
  };
  const MESSAGES = {
    problem: [
      ...broadcast(1, '06:00', (to) => (to === 1 ? 'delivered' : 'lost')).filter(({ to }) => to !== 3),
      ...broadcast(2, '07:00', () => 'delivered').filter(({ to }) => to === 3),
    ],
    purpose: broadcast(1, '06:00', () => 'delivered'),
  };
  const ROLES = [
    [m.term_officer, m.terms_proposer, m.term_officer_means],
    [m.term_general, m.terms_acceptor, m.term_general_means],
    [m.term_number, m.terms_ballot, m.term_number_means],
    [m.term_majority, m.terms_quorum, m.slide_roles_majority],
  ] as const;

  let width = $state(0);
  let height = $state(0);
</script>

<div class="frame" bind:clientWidth={width} bind:clientHeight={height}>
  <div
    class="slide"
    style:width="{WIDTH}px"
    style:height="{HEIGHT}px"
    style:scale={Math.min(width / WIDTH, height / HEIGHT)}
  >
    <h1>{SLIDE_TITLES[slide]()}</h1>
    {#if slide === 'problem' || slide === 'purpose'}
      <div class="picture">
        <OpeningPicture
          valley={slide === 'problem'}
          messages={MESSAGES[slide]}
          pick={null}
          chosen={false}
          red={m.term_red()}
        />
      </div>
      <ul>
        {#each POINTS[slide] as point (point)}<li>{point()}</li>{/each}
      </ul>
    {:else if slide === 'roles'}
      <dl>
        {#each ROLES as [story, textbook, meaning] (story)}
          <div class="card">
            <dt><b>{story()}</b> <i>{textbook()}</i></dt>
            <dd>{meaning()}</dd>
          </div>
        {/each}
      </dl>
    {:else}
      {#key slide}<SlideRound part={slide} />{/key}
    {/if}
  </div>
</div>

<style>
  .frame {
    position: relative;
    overflow: hidden;
    background: var(--paper);
  }
  .slide {
    position: absolute;
    top: 50%;
    left: 50%;
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 6fr) minmax(0, 5fr);
    gap: 24px 44px;
    padding: 32px 48px;
    font-size: 32px;
    line-height: 1.3;
    translate: -50% -50%;
  }
  h1 {
    grid-column: 1 / -1;
    font: 700 54px / 1.2 var(--font-display);
  }
  .picture {
    align-self: center;
  }
  ul {
    display: grid;
    align-content: center;
    gap: 32px;
  }
  dl {
    display: grid;
    grid-column: 1 / -1;
    grid-template: 1fr 1fr / 1fr 1fr;
    gap: 24px;
  }
  .card {
    padding: 24px 28px;
    font-size: 30px;
  }
  dt {
    margin-bottom: 8px;
    font: 700 38px / 1.2 var(--font-display);
  }
  i {
    display: block;
    color: var(--ink-2);
    font-style: var(--slanted);
    font-weight: 400;
  }
</style>
