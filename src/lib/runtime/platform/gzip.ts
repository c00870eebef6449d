type Bytes = Uint8Array<ArrayBuffer>;

/** Compresses the pieces of a text into one gzip file, with the engine's own code. */
export async function gzip(text: Bytes[]): Promise<Bytes> {
  // Use a stream and not a Blob: creating a Blob would make the page wait for the browser's main process.
  const plain = new ReadableStream<BufferSource>({
    start(stream) {
      for (const piece of text) stream.enqueue(piece);
      stream.close();
    },
  });
  const packed = new Response(plain.pipeThrough(new CompressionStream('gzip')));
  return new Uint8Array(await packed.arrayBuffer());
}
