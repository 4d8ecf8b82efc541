<script lang="ts">
  import { untrack } from 'svelte';
  import { protocolIdOf } from '#shared/engine/game/protocol-id.ts';
  import { isTeachable } from '#shared/class/base/protocol.ts';
  import { conceptsOf } from '#shared/learning/questions/concepts.ts';
  import { SimulatedStudent } from '#shared/simulation/student.ts';
  import { goHome, goToDashboard } from '#client/platform/browser/navigation.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { loadedProtocolOf, classProtocols, dashboardProtocols } from '../../base/class-protocols.ts';
  import { copyRehearsalEdits } from '../../meetings/unsaved-agenda.ts';
  import { m } from '#messages';
  import OpenClass from './OpenClass.svelte';
  import { hasPast, isDemo } from '../../meetings/rehearsal/demo-class.ts';
  import { openSocket } from '#client/platform/net/open-socket.ts';
  import type { ClientSocket } from '#client/platform/net/socket-interface.ts';
  import { demoStep, projectRehearsal, rehearsedIn } from '../../meetings/rehearsal/rehearsal.ts';
  import { sentenceGap, sentences } from '#client/ui/words/text.ts';
  import {
    DEMO_STUDENTS,
    habitOf,
    isOffline,
    PAST_WEEKS,
    pastStudentToken,
    REHEARSAL_STUDENTS,
    type StudentProfile,
  } from '#shared/simulation/casts.ts';
  import { currentTraits } from '#shared/class/meetings/agenda/step-traits.ts';

  /** Plays the students of a rehearsal for as long as its dashboard is open. */
  let { model, view, onrecap }: DashboardProps & { onrecap: (meeting: number) => Promise<unknown> } = $props();

  const played = dashboardProtocols();
  const protocols = classProtocols();

  /** The simulated students' delay range in ms. It is several times faster than people, so that an hour takes ten minutes. */
  const FAST = [1000, 3000] as const;
  /** A slower range, which leaves the instructor time to play after joining as a student. */
  const SLOW = [5000, 12_000] as const;
  const TICK_MS = 100;

  const code = untrack(() => view.code);
  const real = rehearsedIn(code);
  const demo = isDemo(code);
  const pastWeeks = hasPast(code) ? PAST_WEEKS : 0;
  const cast = demo ? DEMO_STUDENTS : REHEARSAL_STUDENTS;
  const isOn = $derived(view.rehearsal !== 'ended');
  const protocol = $derived(protocolIdOf(view.settings.room));
  const pace = (): readonly [number, number] => (view.students.length > cast.length ? SLOW : FAST);

  $effect(() => (isOn && real !== null ? projectRehearsal(code, real) : undefined));

  /** The step that a demo skips to once its students have joined. The visitor takes all later steps and meetings. */
  const skipsTo = $derived(
    demo && isOn && view.meeting === pastWeeks + 1 && view.agenda.elapsed === null ? demoStep(view.agenda.steps) : null,
  );
  const isFull = $derived(view.students.length >= cast.length);
  $effect(() => {
    if (isFull && skipsTo !== null) untrack(() => void model.teach({ type: 'go', from: view.agenda.at, to: skipsTo }));
  });

  function advice(): string {
    if (!demo) return sentences([m.rehearsal_apart(), m.rehearsal_words()]);
    if (skipsTo !== null) return m.rehearsal_demo_soon();
    return currentTraits(view.agenda).games === 'battles' ? m.rehearsal_demo_words() : m.rehearsal_words();
  }

  async function end(): Promise<void> {
    if (real !== null) copyRehearsalEdits(code, real, view.agenda.steps, protocol);
    // The server doesn't know that a class from an earlier release is a rehearsal, so that one is locked instead.
    const ended = model.teach(view.rehearsal === undefined ? { type: 'lock', on: true } : { type: 'end-rehearsal' });
    // Wait for the reply, because leaving closes the connection. Offline, no reply would come.
    if (model.status.state === 'online') await ended;
  }

  /** A demo's meeting ends on the replay of its games. The demo goes on, so its students come to the next meeting. */
  const endsOnRecap = $derived(
    demo && isOn && real === null && view.played.some(({ meeting }) => meeting === view.meeting),
  );

  async function leave(): Promise<void> {
    const { meeting } = view;
    if (endsOnRecap && model.status.state === 'online') {
      // Only finished games can be replayed.
      await model.teach({ type: 'next-meeting', from: meeting, recess: true });
      await onrecap(meeting);
    } else {
      await end();
      await (real === null ? goHome() : goToDashboard(real));
    }
  }

  // Reruns if the instructor changes the protocol, and the same simulated students then rejoin.
  $effect(() => {
    const taught = loadedProtocolOf(protocols, { protocol });
    if (!isOn || !isTeachable(taught)) return undefined;
    const concepts = conceptsOf(taught.outline);
    const known = [taught, ...played.filter(isTeachable)];
    const sockets: ClientSocket[] = [];
    const students: SimulatedStudent[] = [];

    function arrive(part: StudentProfile): void {
      const number = students.length + 1;
      const socket = openSocket(code);
      // The same token after a reload brings the same student back.
      const token = pastWeeks > 0 ? pastStudentToken(number - 1) : `rehearsal-${code}-${number}`.padEnd(32, '-');
      sockets.push(socket);
      students.push(
        new SimulatedStudent(known, socket, {
          code,
          token,
          name: demo ? (m.rehearsal_names().split(' ')[number - 1] ?? '') : m.rehearsal_student({ number }),
          habit: habitOf(part, concepts),
          seed: `${code} ${number}`,
          // The past's homework stays as it was left, with some students yet to begin.
          doesHomework: (assignment) => assignment > pastWeeks,
          reasons: [m.rehearsal_reason_rule(), m.rehearsal_reason_neighbour(), m.rehearsal_reason_unsure()],
          pace: () => (view.agenda.games === 'on' ? part.pace : undefined) ?? pace(),
        }),
      );
    }

    // Students arrive one at a time, because a browser allows only a few connections until they become WebSockets.
    const timer = setInterval(() => {
      const next = cast[students.length];
      if (next !== undefined && sockets.at(-1)?.connected !== false) arrive(next);
      const { games, elapsed } = view.agenda;
      const played = games === 'on' ? (elapsed ?? 0) + performance.now() - model.seenAt : 0;
      for (const [index, student] of students.entries()) {
        const socket = sockets[index];
        const part = cast[index];
        // The order of arrival decides the seats, on which the demo's story depends.
        if (skipsTo !== null && students[index - 1]?.isInClass === false) break;
        if (part && isOffline(part, played)) socket?.disconnect();
        else if (socket?.connected) void student.tick(Date.now());
        else if (socket?.active === false) socket.connect();
      }
    }, TICK_MS);
    return () => {
      clearInterval(timer);
      for (const socket of sockets) socket.disconnect();
    };
  });
</script>

<aside class="line-2 screen-only" aria-label={m.rehearsal_label()}>
  <p class="stretched">
    <b>{isOn ? m.rehearsal_heading() : m.rehearsal_ended()}</b>{sentenceGap()}{isOn ? advice() : ''}
  </p>
  {#if demo && real === null}<OpenClass inDemo onopened={end} />{/if}
  <button class="button" onclick={() => void leave()}>
    {#if endsOnRecap}
      {m.rehearsal_end_and_replay()}
    {:else}
      {real !== null && (demo || !isOn) ? m.rehearsal_back() : isOn ? m.rehearsal_end() : m.lost_home()}
    {/if}
  </button>
</aside>

<style>
  aside {
    padding: var(--s-1) var(--s-4);
    border-bottom: 1px solid var(--line);
    background: var(--sunk);
  }
</style>
