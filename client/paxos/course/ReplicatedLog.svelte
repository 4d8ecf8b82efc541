<script lang="ts">
  import { onMount } from 'svelte';
  import { quorumOf } from '../../../shared/game/seats.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { terms } from '../../i18n/terms.svelte.ts';
  import { progress } from '../../lessons/progress.svelte.ts';
  import NextInCourse from '../../lessons/NextInCourse.svelte';
  import {
    accept,
    fareAfter,
    commit,
    EMPTY_LOG,
    firstOpen,
    OPENING_FARE,
    prepare,
    REPLICAS,
    reportedIn,
    roundTrips,
    type Cell,
    type Proposer,
    type ReplicaRow,
    type Slot,
  } from './log.ts';
  import LogTable from './LogTable.svelte';
  import Outcome from './Outcome.svelte';
  import Quiz from './Quiz.svelte';
  import Step from './Step.svelte';

  const STEPS = [
    { id: 'order', heading: m.log_order_heading },
    { id: 'basic', heading: m.log_basic_heading },
    { id: 'elect', heading: m.log_elect_heading },
    { id: 'lead', heading: m.log_lead_heading },
    { id: 'crash', heading: m.log_crash_heading },
    { id: 'recover', heading: m.log_recover_heading },
    { id: 'return', heading: m.log_return_heading },
    { id: 'systems', heading: m.log_systems_heading },
  ] as const;
  const SYSTEMS = [
    ['Multi-Paxos', m.log_systems_paxos],
    ['Raft', m.log_systems_raft],
    ['Zab', m.log_systems_zab],
    ['Paxos', m.log_systems_cassandra],
  ] as const;

  const COMMANDS = ['+10', '×2', '−5'];
  const IN_ORDER = ['+10', '×2'];
  const REVERSED = [...IN_ORDER].reverse();
  /** The command that the crash interrupts, the new leader's own, and the one that the old leader tries on its return. */
  const [INTERRUPTED, WAITING, STALE] = ['+50', '−20', '×3'] as const;
  /** How many slots are filled before there is a leader, and before it crashes. */
  const [LEADERLESS, BEFORE_CRASH] = [2, 5];
  const LARGE_CLUSTER = 5;

  const ANYONE: Proposer = { n: 1, reach: REPLICAS };
  const OLD_LEADER: Proposer = { n: 2, reach: REPLICAS };
  const NEW_LEADER: Proposer = { n: 3, reach: [2, 3] };

  let index = $state(0);
  let log = $state.raw(EMPTY_LOG);
  let leaders = $state.raw<readonly number[]>([]);
  let crashed = $state(false);
  /** Whether the student has done what this step asks. */
  let solved = $state(false);
  /** Shows what the crashed replica holds, which no other replica can see. */
  let revealed = $state(false);

  const step = $derived(STEPS[index] ?? STEPS[0]);
  const open = $derived(firstOpen(log));

  onMount(() => terms.force());

  function append(command: string): void {
    log =
      step.id === 'basic'
        ? commit(prepare(log, ANYONE, open, open), ANYONE, open, command)
        : commit(log, OLD_LEADER, open, command);
  }

  function elect(replica: number, proposer: Proposer): void {
    log = prepare(log, proposer, open);
    leaders = [replica];
  }

  function crash(): void {
    log = accept(log, { ...OLD_LEADER, reach: [1, 2] }, open, INTERRUPTED);
    crashed = true;
  }

  /** Fills the interrupted slot, and then the next one with the command that was waiting. */
  function recover(): void {
    for (const slot of [open, open + 1])
      log = commit(log, NEW_LEADER, slot, reportedIn(log, NEW_LEADER, slot) ?? WAITING);
    revealed = true;
  }

  function next(): void {
    index += 1;
    solved = false;
    if (step.id === 'recover') elect(3, NEW_LEADER);
    if (step.id === 'return') [crashed, leaders] = [false, [1, ...leaders]];
  }

  function cellOf({ notebooks, learned }: Slot, replica: number): Cell {
    const known = learned[replica - 1] ?? null;
    const { promised = 0, accepted = null } = notebooks[replica - 1] ?? {};
    if (known !== null) return { text: known, state: 'learned' };
    if (crashed && replica === 1 && !revealed) return { text: '?', state: 'unseen' };
    if (accepted !== null) return { text: accepted.value, n: accepted.n, state: 'accepted' };
    return promised === 0 ? { text: '', state: 'empty' } : { text: '', n: promised, state: 'promised' };
  }

  const replicas = $derived(
    REPLICAS.map((replica): ReplicaRow => ({
      cells: log.map((slot) => cellOf(slot, replica)),
      fare: String(fareAfter(log.map(({ learned }) => learned[replica - 1] ?? null))),
      status: crashed && replica === 1 ? 'down' : leaders.includes(replica) ? 'leader' : undefined,
    })),
  );
  const unordered = $derived(
    [IN_ORDER, IN_ORDER, REVERSED].map((commands): ReplicaRow => ({
      cells: commands.map((text) => ({ text, state: 'plain' })),
      fare: commands === REVERSED && !solved ? '?' : String(fareAfter(commands)),
    })),
  );
</script>

<Step {index} count={STEPS.length} heading={step.heading()}>
  {#snippet picture()}
    {#if step.id === 'order'}
      <LogTable rows={unordered} />
    {:else if step.id === 'systems'}
      <dl class="card">
        {#each SYSTEMS as [protocol, users] (protocol)}
          <div>
            <dt class="bold">{protocol}</dt>
            <dd>{users()}</dd>
          </div>
        {/each}
      </dl>
    {:else}
      <LogTable rows={replicas} trips={log.map(({ trips }) => trips)} />
    {/if}
  {/snippet}

  {#if step.id === 'order'}
    <Quiz
      inline
      question={m.log_order({ fare: OPENING_FARE })}
      options={[
        { text: String(fareAfter(REVERSED)), right: true, reply: m.log_order_right(), onpick: () => (solved = true) },
        { text: String(fareAfter(IN_ORDER)), reply: m.log_order_wrong({ fare: OPENING_FARE }) },
      ]}
      onnext={next}
    />
  {:else if step.id === 'basic' || step.id === 'lead'}
    {@const isBasic = step.id === 'basic'}
    {@const [first, end] = isBasic ? [0, LEADERLESS] : [LEADERLESS, BEFORE_CRASH]}
    {@const cost = { count: open - first, trips: roundTrips(log.slice(first)) }}
    {#if open < end}
      <p>{(isBasic ? m.log_basic : m.log_lead)({ count: end - first })}</p>
      <div class="commands">
        {#each COMMANDS as command (command)}
          <button class="button" onclick={() => append(command)}>{m.log_append({ command })}</button>
        {/each}
      </div>
      <Outcome text={open === first ? '' : m.log_cost(cost)} />
    {:else}
      <Outcome right text={(isBasic ? m.log_basic_done : m.log_lead_done)(cost)} onnext={next} />
    {/if}
  {:else if step.id === 'elect'}
    <Quiz
      question={m.log_elect()}
      options={[
        { text: m.log_elect_one(), right: true, reply: m.log_elect_right(), onpick: () => elect(1, OLD_LEADER) },
        { text: m.log_elect_two(), reply: m.log_elect_wrong() },
      ]}
      onnext={next}
    />
  {:else if step.id === 'crash'}
    {@const given = { command: INTERRUPTED, slot: BEFORE_CRASH + 1 }}
    {#if crashed}
      <Quiz
        focused
        question={m.log_learn(given)}
        options={[
          { text: m.log_learn_yes(), reply: m.log_learn_wrong() },
          { text: m.log_learn_no(), right: true, reply: m.log_learn_right() },
        ]}
        onnext={next}
      />
    {:else}
      <p>{m.log_crash(given)}</p>
      <button class="button primary" onclick={crash}>{m.log_crash_button()}</button>
    {/if}
  {:else if step.id === 'recover'}
    {@const given = { command: INTERRUPTED, waiting: WAITING, slot: BEFORE_CRASH + 1, n: OLD_LEADER.n }}
    <Quiz
      inline
      question={m.log_recover(given)}
      options={[
        { text: WAITING, reply: m.log_recover_own(given), onpick: () => (revealed = true) },
        { text: INTERRUPTED, right: true, reply: m.log_recover_right(given), onpick: recover },
        { text: m.log_recover_skip(), reply: m.log_recover_skipped(given), onpick: () => (revealed = true) },
      ]}
      onnext={next}
    />
  {:else if step.id === 'return'}
    {@const given = { command: STALE, slot: log.length, old: OLD_LEADER.n, n: NEW_LEADER.n }}
    <Quiz
      question={m.log_return(given)}
      options={[
        { text: m.log_return_split(given), reply: m.log_return_wrong(given) },
        {
          text: m.log_return_rejected(),
          right: true,
          reply: m.log_return_right(given),
          onpick: () => (log = accept(log, OLD_LEADER, log.length - 1, STALE)),
        },
      ]}
      onnext={next}
    />
  {:else}
    {@const given = { replicas: LARGE_CLUSTER, quorum: quorumOf(LARGE_CLUSTER) }}
    <Quiz
      inline
      question={m.log_systems(given)}
      options={[1, 2, 3, 4].map((count) =>
        count === given.replicas - given.quorum
          ? {
              text: String(count),
              right: true,
              reply: m.log_systems_right(given),
              onpick: () => {
                solved = true;
                progress.finish('replicated-log');
              },
            }
          : { text: String(count), reply: m.log_systems_wrong(given) },
      )}
    />
    {#if solved}<NextInCourse after="replicated-log" />{/if}
  {/if}
</Step>

<style>
  .commands {
    display: grid;
    grid-auto-columns: 1fr;
    grid-auto-flow: column;
    gap: var(--s-2);
  }
  .commands .button {
    padding-inline: var(--s-1);
  }
  dl {
    padding-inline: var(--s-3);
  }
  dl div {
    display: grid;
    grid-template-columns: 6.5em 1fr;
    gap: var(--s-2);
    padding-block: var(--s-2);
  }
  dl div + div {
    border-top: 1px solid var(--edge);
  }
  dt,
  dd {
    line-height: 1.3;
  }
</style>
