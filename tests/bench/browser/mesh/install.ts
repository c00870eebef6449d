/** The meshes of the benchmark, in a page. */
import { BareMesh } from './bare-mesh.ts';
import { SynodMesh } from './synod-mesh.ts';
import type { PageMesh } from './page-mesh.ts';

declare global {
  interface Window {
    meshes: Readonly<Record<'bare' | 'ours', PageMesh>>;
  }
}

window.meshes = { bare: new BareMesh(), ours: new SynodMesh() };
