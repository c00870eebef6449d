/** A FIFO queue that sums the bytes of its items, and removes its head without moving the rest. */
export class ByteQueue<Item extends { readonly byteLength: number }> {
  #items: Item[] = [];
  #head = 0;
  bytes = 0;

  get head(): Item | undefined {
    return this.#items[this.#head];
  }

  push(item: Item): void {
    this.#items.push(item);
    this.bytes += item.byteLength;
  }

  shift(): void {
    this.bytes -= this.head?.byteLength ?? 0;
    this.#head++;
    if (this.#head * 2 < this.#items.length) return;
    this.#items = this.#items.slice(this.#head);
    this.#head = 0;
  }
}
