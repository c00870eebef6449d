/** What the server's HTTP handlers share. */
import type { IncomingMessage, ServerResponse } from 'node:http';

export const pathOf = (request: IncomingMessage): string => request.url?.split('?')[0] ?? '';

export function respondWithJson(response: ServerResponse, value: unknown): void {
  response.setHeader('Cache-Control', 'no-store');
  response.setHeader('Content-Type', 'application/json');
  response.end(JSON.stringify(value));
}

export function respondWithText(response: ServerResponse, status: number, sentence: string): void {
  response.statusCode = status;
  response.setHeader('Content-Type', 'text/plain; charset=utf-8');
  response.end(`${sentence}\n`);
}
