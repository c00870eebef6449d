import { describe } from 'vitest';
import { identityContractSuite } from './identity-suite.ts';

describe('keys and signatures in Chromium', () => identityContractSuite(crypto.subtle));
