import { platformSuite } from './platform-suite.ts';
import { simulatedContractTest } from './simulated-rig.ts';

platformSuite(simulatedContractTest);
