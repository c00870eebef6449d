/** A browser whose disk is full, and what its page says of that. */
import { onTestFinished, vi } from 'vitest';

/** The labels in the note about unsaved work. */
export const unsavedOn = ({ tab }) => tab.page.platform.unsavedWork.all.map(({ label }) => label);

/** The browser of `person` refuses each write for which `isFull` holds, given the store's name and the databases. */
export function fillDisk(person, isFull) {
  const databases = person.tab.page.platform.indexedDB()._databases;
  for (const method of ['put', 'add']) {
    const write = IDBObjectStore.prototype[method];
    const spy = vi.spyOn(IDBObjectStore.prototype, method).mockImplementation(function (
      ...parameters
    ) {
      const { name, _rawDatabase } = this.transaction.db;
      if (databases.get(name) === _rawDatabase && isFull(this.name, databases))
        throw new DOMException('No space', 'QuotaExceededError');
      return write.apply(this, parameters);
    });
    onTestFinished(() => spy.mockRestore());
  }
}
