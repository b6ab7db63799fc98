// "raftarium/element": defines <raft-lab>. Does nothing where there are no elements, as on a server that renders pages.

import { elementClass } from '../figure/element.mjs';
import { source } from './source.mjs';

if (globalThis.customElements && !customElements.get('raft-lab')) {
  customElements.define('raft-lab', elementClass(source));
}
