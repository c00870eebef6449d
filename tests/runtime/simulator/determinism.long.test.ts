import { determinismSuite } from './determinism-suite.ts';

determinismSuite();
