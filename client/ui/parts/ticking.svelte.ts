/** A value that is polled, by default four times a second, while the component that created it is mounted. */
export class PolledValue {
  now = $state(0);

  constructor(read: () => number, everyMs = 250) {
    this.now = read();
    $effect(() => {
      const timer = setInterval(() => (this.now = read()), everyMs);
      return () => clearInterval(timer);
    });
  }
}
