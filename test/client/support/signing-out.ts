/** The dialog that follows signing out. It outlives its page, so a test that signs out has to close it. */
import { vi } from 'vitest';
import { PATIENCE_MS } from '../../support/patience.ts';
import { fireEvent, screen } from './render.ts';

/** Makes sure that there is something to delete. */
export const leaveSideLines = () => localStorage.setItem('side-lines', '{}');

export async function declineDeletion(): Promise<void> {
  const keep = await vi.waitFor(() => screen.getByRole('button', { name: 'Keep everything' }), {
    timeout: PATIENCE_MS,
  });
  await fireEvent.click(keep);
}
