/** Two connected ports that keep no process of Node alive. */
export function createMessagePorts(): readonly [MessagePort, MessagePort] {
  const { port1, port2 } = new MessageChannel();
  // Node waits for a port from the moment at which it gets a listener.
  queueMicrotask(() => (port2 as { unref?: () => void }).unref?.());
  return [port1, port2];
}
