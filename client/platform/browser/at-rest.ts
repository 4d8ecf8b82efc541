const INPUTS = ['pointerdown', 'keydown'] as const;

/** Does heavy work once the user has neither tapped nor typed for a while. Returns a function that cancels it. */
export function whenUserIdle(milliseconds: number, work: () => void): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  function wait(): void {
    clearTimeout(timer);
    timer = setTimeout(() => {
      cancel();
      work();
    }, milliseconds);
  }
  function cancel(): void {
    clearTimeout(timer);
    for (const type of INPUTS) document.removeEventListener(type, wait);
  }
  for (const type of INPUTS) document.addEventListener(type, wait);
  wait();
  return cancel;
}
