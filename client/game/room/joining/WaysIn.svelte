<script lang="ts" module>
  import type { ClassCard } from '#shared/wire/class-view.ts';
  import { HAS_SIGN_IN } from '#client/platform/browser/base.ts';

  /** Whether students are meant to come by their course or campus account, so that a name and a PIN come second. */
  export function leadsWithAccount({ course, locked, joining }: ClassCard): boolean {
    return course !== undefined || (HAS_SIGN_IN && (locked || joining === 'nobody'));
  }
</script>

<script lang="ts">
  import { m } from '#messages';
  import SignInButton from '#client/ui/parts/SignInButton.svelte';

  /** The ways into a class that need no PIN: its course in an LMS, and campus sign-in. */
  let { card, primary }: { card: ClassCard; primary: boolean } = $props();

  const { code, course } = $derived(card);
</script>

{#if course?.address !== undefined}
  <!-- eslint-disable-next-line no-restricted-syntax -- The page is the LMS's, and its launch leads back here. -->
  <a class={['button main-button', { primary }]} href={course.address} rel="noreferrer">
    {course.lms === undefined ? m.way_course() : m.way_lms({ lms: course.lms })}
  </a>
{:else if course !== undefined}
  {const { title, lms } = $derived(course)}
  <p class="callout bold breaks">{lms === undefined ? m.way_in_course({ title }) : m.way_in_lms({ title, lms })}</p>
{/if}
<SignInButton purpose={{ kind: 'study', code }} primary={primary && course === undefined} />
