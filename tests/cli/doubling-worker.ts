/** A worker that starts quickly, because it loads no protocol. It doubles each number, and dies of a zero. */
process.on('message', (task: number) => {
  if (task === 0) process.exit(1);
  process.send?.(2 * task);
});
