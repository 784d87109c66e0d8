// Enables Node's compile cache for faster starts, before the application is loaded. This file is plain JavaScript on
// purpose. A TypeScript file would load Node's type stripper, which takes 20 MB and is not needed when starting from
// the cache.
import {enableCompileCache} from 'node:module'
import {join} from 'node:path'

enableCompileCache(join(import.meta.dirname, '..', 'node_modules', '.cache', 'mukda'))
