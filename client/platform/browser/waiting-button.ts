/** Marks a pressed button as busy while the request that it has sent waits for its answer. The styles do the rest. */

/** The delay before a button looks busy. On a good connection the answer comes sooner, so nothing flickers. */
const DELAY_MS = 300;

/** The control whose press is being handled. Enter in a form also clicks its button. */
let pressed: Element | null = null;
const waits = new WeakMap<Element, number>();

addEventListener(
  'click',
  ({ target }) => {
    pressed = target instanceof Element ? target.closest('button') : null;
    setTimeout(() => (pressed = null));
  },
  { capture: true },
);

function count(control: Element, change: number): void {
  waits.set(control, (waits.get(control) ?? 0) + change);
  if (waits.get(control) === 0) control.removeAttribute('aria-busy');
}

/** Marks the control that is being pressed, if any, as busy until `answer` settles. Returns `answer`. */
export function showBusyUntil<Answer>(answer: Promise<Answer>): Promise<Answer> {
  const control = pressed;
  if (control === null) return answer;
  count(control, 1);
  const timer = setTimeout(() => control.setAttribute('aria-busy', 'true'), DELAY_MS);
  const stop = (): void => {
    clearTimeout(timer);
    count(control, -1);
  };
  answer.then(stop, stop);
  return answer;
}
