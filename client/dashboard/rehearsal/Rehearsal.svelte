<script lang="ts">
  import type { Habit } from '../../../shared/simulation/habits.ts';
  import { loadForSimulation, SimulatedStudent } from '../../../shared/simulation/student.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { openSocket } from '../../net/open-socket.ts';
  import type { ClientSocket } from '../../net/socket-interface.ts';
  import { endRehearsal } from './rehearsal.ts';
  import { conceptsOf } from '../../../shared/questions/concepts.ts';

  /** Plays the students of a rehearsal for as long as its dashboard is open. `real` is the code of the real class. */
  let { code, real, protocol, present }: { code: string; real: string; protocol: string; present: number } = $props();

  /** Full rooms, less the seat that is left for the instructor's own phone. A number is the place of a misunderstood concept. */
  const HABITS = ['correct', 4, 'correct', 2, 'guesser', 6, 4, 'correct', 3, 'help-only', 1] as const;
  /** Several times faster than people, so that an hour takes ten minutes. */
  const FAST = [1000, 3000] as const;
  /** Leaves time to play once the instructor has joined as a student. */
  const SLOW = [5000, 12_000] as const;
  const TICK_MS = 500;

  const played = $derived(protocol);
  const pace = (): readonly [number, number] => (present > HABITS.length ? SLOW : FAST);

  // The instructor may still change the protocol, and the same students then return.
  $effect(() => {
    const named = { protocol: played };
    const concepts = conceptsOf(named);
    const habits = HABITS.map((one): Habit =>
      typeof one === 'number' ? (concepts[one % concepts.length] ?? 'correct') : one,
    );
    let isLoaded = false;
    void loadForSimulation(named).then(() => (isLoaded = true));
    const sockets: ClientSocket[] = [];
    const students: SimulatedStudent[] = [];

    function arrive(habit: Habit): void {
      const number = students.length + 1;
      const socket = openSocket(code);
      // The same token after a reload brings the same student back.
      const token = `rehearsal-${code}-${number}`.padEnd(32, '-');
      sockets.push(socket);
      students.push(
        new SimulatedStudent(socket, {
          code,
          token,
          name: m.rehearsal_student({ number }),
          habit,
          seed: token,
          pace,
        }),
      );
    }

    // Students arrive one at a time, because a browser allows only a few connections until they become WebSockets.
    const timer = setInterval(() => {
      if (!isLoaded) return;
      const habit = habits[students.length];
      if (habit !== undefined) arrive(habit);
      for (const [index, student] of students.entries()) if (sockets[index]?.connected) void student.tick(Date.now());
    }, TICK_MS);
    return () => {
      clearInterval(timer);
      for (const socket of sockets) socket.disconnect();
    };
  });
</script>

<aside class="wrap-2 screen-only" aria-label={m.rehearsal_heading()}>
  <p><b>{m.rehearsal_heading()}</b> {m.rehearsal_words()}</p>
  <a class="button" href="/desk/{real}" onclick={() => endRehearsal(code)}>{m.rehearsal_end()}</a>
</aside>

<style>
  aside {
    align-items: center;
    padding: var(--s-2) var(--s-4);
    border-bottom: 1px solid var(--line);
    background: var(--sunk);
  }
  p {
    flex: 1 1 18rem;
  }
</style>
