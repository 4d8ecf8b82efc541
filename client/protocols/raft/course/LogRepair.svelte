<script lang="ts">
  import { NAMES, termAt } from '#shared/protocols/raft/position.ts';
  import Icon from '#client/ui/parts/Icon.svelte';
  import Letter from '../board/Letter.svelte';
  import { keepPageState } from '#client/learning/course/page-state.svelte.ts';
  import NextInCourse from '#client/learning/lessons/NextInCourse.svelte';
  import { progress } from '#client/learning/progress/progress.svelte.ts';
  import { m } from '#messages';
  import RaftBoard from '../board/RaftBoard.svelte';
  import { boardViewOf } from '../puzzles/view.ts';
  import Stage from './Stage.svelte';
  import { appendMoveId, LETTER_BUDGETS, logRepairAfter, LOG_STEPS } from './log-repair.ts';

  // As the leader, the student repairs C's log in plain sight, and then B's from its replies alone.
  const B = 1;
  const C = 2;

  let follower = $state<typeof B | typeof C>(C);
  let appends = $state.raw<readonly string[]>([]);
  const { challenge, positions, position, replies, isRepaired } = $derived(logRepairAfter(follower, appends));
  const isOver = $derived(follower === B && isRepaired);
  keepPageState('log-repair', {
    read: () => ({ follower, appends }),
    restore: (saved) => ({ follower, appends } = saved),
    isAtEnd: () => isOver,
  });

  const [leader] = $derived(position.generals);
  const isSpent = $derived(!isRepaired && replies.length >= LETTER_BUDGETS[follower]);
  const view = $derived(boardViewOf(challenge, positions));
  /** Of B's log, the leader knows only the part that B has acknowledged. Commit lines would give Figure 8 away. */
  const servers = $derived(
    view.servers.map(({ name, role, log }, id) =>
      id === B ? { name, role, log: log.slice(0, leader.matchIndex[B]), isLogPartial: true } : { name, role, log },
    ),
  );
  /** The letters to choose from. Nothing on a letter reveals whether it will match the follower's log. */
  const hand = $derived(
    LOG_STEPS.flatMap((step) => {
      const letter = view.letters?.find(({ id }) => id === appendMoveId(follower, step));
      return letter
        ? { ...letter, state: undefined, isCopy: false, label: m.raft_repair_send({ step, to: NAMES[follower] }) }
        : [];
    }),
  );

  const line = $derived.by(() => {
    const reply = replies.at(-1);
    if (reply === undefined)
      return (follower === C ? m.raft_repair_task : m.raft_repair_blind)({ count: LETTER_BUDGETS[follower] });
    if (isRepaired) return isOver ? m.raft_repair_end() : m.raft_repair_done();
    if (isSpent) return follower === C ? m.raft_repair_spent() : m.raft_repair_spent_blind();
    const { step, effect } = reply;
    const checked = step - 1;
    if (follower === B) return effect === 'refused' ? m.raft_repair_no({ checked }) : m.raft_repair_yes({ step });
    if (effect !== 'refused') return m.raft_repair_took({ effect });
    const held = termAt(position.generals[C].log, checked);
    const stated = termAt(leader.log, checked);
    return m.raft_turn_mismatch({ from: NAMES[0], to: NAMES[C], checked, held, stated });
  });

  function send(append: string): void {
    appends = [...appends, append];
    if (isOver) progress.finish('log-repair');
  }
</script>

<Stage heading={m.raft_repair_heading({ who: NAMES[follower] })} {line}>
  <RaftBoard view={{ servers, last: replies.length > 0 ? view.last : { at: follower } }} />
  <div class="valley">
    <div class="tally">
      <b>{m.raft_board_letters_to({ name: NAMES[follower] })}</b>
      <ol>
        {#each { length: LETTER_BUDGETS[follower] }, index (index)}
          {const reply = $derived(replies[index])}
          <li class={{ used: reply }}>
            {#if reply}
              {reply.step}<Icon name={reply.effect === 'refused' ? 'close' : 'check'} />
            {:else}
              <Icon name="letters" />
            {/if}
            <span class="hidden">{m.raft_repair_reply({ effect: reply?.effect ?? 'unsent' })}</span>
          </li>
        {/each}
      </ol>
    </div>
    {#each hand as letter (letter.id)}
      <Letter {letter} sender={NAMES[0]} isHinted={false} onpress={isRepaired || isSpent ? undefined : send} />
    {/each}
  </div>
  {#snippet actions()}
    {#if isOver}
      <NextInCourse after="log-repair" />
    {:else if isRepaired}
      <button class="button primary" onclick={() => (follower = B)}>{m.puzzle_continue()}</button>
    {:else if replies.length > 0}
      <button class={['button', { primary: isSpent }]} onclick={() => (appends = appends.slice(0, -replies.length))}>
        {m.puzzle_restart()}
      </button>
    {/if}
  {/snippet}
</Stage>

<style>
  .valley {
    --bright: #fffdf7;
    --on-bright: #241d14;
    --focus: var(--on-valley);
    display: grid;
    grid-template: repeat(2, 4.7em) / repeat(3, minmax(0, 1fr));
    gap: 0.3em;
    padding: 0.4em;
    overflow: hidden;
    background: var(--valley);
    color: var(--on-valley);
    font-size: var(--text-2);
    forced-color-adjust: none;
  }
  .tally {
    display: grid;
    align-content: space-evenly;
    font-size: 0.8em;
    line-height: 1.1;
    text-align: center;
  }
  ol {
    flex-wrap: wrap;
  }
  ol,
  li {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 0.15em;
  }
  li {
    width: 2.8em;
    height: 1.9em;
    border: 1px dashed var(--on-valley-2);
    border-radius: var(--r-round);
  }
  .used {
    border-style: solid;
    background: var(--valley-deep);
  }
</style>
