const TICK_MS = 50;

/** The milliseconds since a film began. It runs for as long as the component that creates it. */
export class FilmClock {
  elapsed = $state(0);
  #began = 0;

  /** `since`: how long ago the film began for everyone else. */
  constructor(since: number) {
    this.restart(since);
    $effect(() => {
      const timer = setInterval(() => (this.elapsed = performance.now() - this.#began), TICK_MS);
      return () => clearInterval(timer);
    });
  }

  restart(since = 0): void {
    this.#began = performance.now() - since;
    this.elapsed = since;
  }
}
