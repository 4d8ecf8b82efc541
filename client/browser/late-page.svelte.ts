/** Retries loading a page's code until it succeeds. The router alone would wait forever and show no error. */
const AGAIN_MS = 2000;

let wanted = $state(false);
let failing = $state(false);

export const latePage = {
  /** True if the user is waiting for a page and loading fails. */
  get missed(): boolean {
    return wanted && failing;
  },
  /** Call with true when a page is requested, and with false when it is shown. */
  want(on: boolean): void {
    wanted = on;
  },
};

export async function comes<Page>(page: () => Promise<Page>): Promise<Page> {
  for (;;) {
    try {
      const here = await page();
      failing = false;
      return here;
    } catch {
      failing = true;
      await new Promise((resolve) => setTimeout(resolve, AGAIN_MS));
    }
  }
}
