/** Makes a value that is updated in place reactive. Always read it through `current`, and keep no reference. */
export class ReactiveBox<Value> {
  #box: { readonly value: Value };

  constructor(value: Value) {
    this.#box = $state.raw({ value });
  }

  get current(): Value {
    return this.#box.value;
  }

  update(change: (value: Value) => void): void {
    const { value } = this.#box;
    change(value);
    this.#box = { value };
  }
}
