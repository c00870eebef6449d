import { describe } from 'vitest';
import { signaturesSuite } from './signatures-suite.ts';

describe('signatures in Node', () => signaturesSuite(crypto.subtle));
