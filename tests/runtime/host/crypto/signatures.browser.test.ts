import { describe } from 'vitest';
import { signaturesSuite } from './signatures-suite.ts';

describe('signatures in Chromium', () => signaturesSuite(crypto.subtle));
