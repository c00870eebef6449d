import { describe } from 'vitest';
import { identityContractSuite } from './identity-suite.ts';

describe('keys and signatures in Node', () => identityContractSuite(crypto.subtle));
