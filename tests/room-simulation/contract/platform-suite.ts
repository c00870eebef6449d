/** What the code of a room relies on in its platform. Chromium and the simulation pass the same tests. */
import { describe } from 'vitest';
import { cryptographySuite } from './cryptography-suite.ts';
import { dataChannelSuite } from './data-channel-suite.ts';
import { indexedDbSuite } from './indexed-db-suite.ts';
import type { ContractTest } from './platform-test-rig.ts';
import { fetchSuite, socketSuite } from './server-suite.ts';
import { broadcastSuite, lockSuite, keyValueStorageSuite } from './tabs-suite.ts';
import { clockSuite, portSuite, workerSuite } from './threads-suite.ts';

export function platformSuite(test: ContractTest): void {
  describe('the clock', () => clockSuite(test));
  describe('ports', () => portSuite(test));
  describe('workers', () => workerSuite(test));
  describe('Web Locks', () => lockSuite(test));
  describe('broadcast channels', () => broadcastSuite(test));
  describe('notes', () => keyValueStorageSuite(test));
  describe('IndexedDB', () => indexedDbSuite(test));
  describe('sockets', () => socketSuite(test));
  describe('fetch', () => fetchSuite(test));
  describe('data channels', () => dataChannelSuite(test));
  describe('cryptography', () => cryptographySuite(test));
}
