/** The real server on a laptop with Docker and a VPN, which a network namespace of Linux stands in for. */
import { execFileSync, spawn } from 'node:child_process';
import { expect, onTestFinished, test } from 'vitest';

const addInterface = (name: string, address: string): string[] => [
  `ip link add ${name} type veth peer name ${name}p`,
  `ip address add ${address}/24 dev ${name}`,
  `ip link set ${name} up`,
  `ip link set ${name}p up`,
];
const boot = [
  'ip link set lo up',
  ...addInterface('docker0', '172.17.0.1'),
  ...addInterface('tun0', '10.8.0.2'),
  ...addInterface('wlan0', '192.168.77.10'),
  'ip route add default dev tun0',
  'exec "$0" signaling/main.ts --port 3000',
];

/** A program that does what a page does, and prints all answers of the server at `host`. It claims to have opened `localhost`. */
const askAt = (host: string): string => `
  const options = { headers: { host: 'localhost:3000', origin: 'http://localhost:3000' }, agent: false };
  http.get('http://${host}:3000/addresses', options, (answer) => {
    answer.pipe(process.stdout);
    const port = answer.headers['synod-loopback']?.split(' ')[1];
    if (port) http.get('http://${host}:' + port, options, (lan) => lan.pipe(process.stdout));
  });
  const socket = new (require('ws'))('ws://${host}:3000/signal', options);
  socket.once('message', (welcome) => {
    console.log(String(welcome));
    socket.close();
  });`;

test('terminal and page get the Wi-Fi and follow it, and a guest learns no other address', async () => {
  const server = spawn('unshare', ['-rn', 'sh', '-ec', boot.join('\n'), process.execPath]);
  onTestFinished(() => void server.kill());
  let output = '';
  for (const stream of [server.stdout, server.stderr])
    stream.on('data', (text) => (output += text));
  const enter = ['--user', '--net', '--preserve-credentials', '-t', String(server.pid)];
  const run = (...command: string[]) => String(execFileSync('nsenter', [...enter, ...command]));
  const patience = { timeout: 40_000 };
  await expect.poll(() => output, patience).toMatch(/this network: +http:..192.168.77.10:/);

  run('ip', 'address', 'flush', 'dev', 'wlan0');
  run('ip', 'address', 'add', '192.168.78.20/24', 'dev', 'wlan0');
  await expect
    .poll(() => output, patience)
    .toMatch(/this network: +http:..192.168.78.20:[^]*new guests/);
  const lecturer = run(process.execPath, '-e', askAt('127.0.0.1'));
  expect(lecturer).toContain('[{"url":"http://192.168.78.20:3000/"');
  const guest = run(process.execPath, '-e', askAt('10.8.0.2'));
  expect(guest).toContain('welcome');
  expect(guest).not.toMatch(/192\.168|172\.17/);
}, 120_000);
