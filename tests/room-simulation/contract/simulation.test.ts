import { platformSuite } from './platform-suite.ts';
import { simulatedTest } from './simulated-rig.ts';

platformSuite(simulatedTest);
