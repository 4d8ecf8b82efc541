/** A value that is read again four times a second, while the component that created it is mounted. */
export class Ticking {
  now = $state(0);

  constructor(read: () => number) {
    this.now = read();
    $effect(() => {
      const timer = setInterval(() => (this.now = read()), 250);
      return () => clearInterval(timer);
    });
  }
}
