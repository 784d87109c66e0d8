// Enables Node's compile cache for faster starts. This file is loaded before the application and is plain JavaScript,
// because the TypeScript stripper takes 20 MB that a start from the cache never needs.
import {enableCompileCache} from 'node:module'
import {join} from 'node:path'

enableCompileCache(join(import.meta.dirname, '..', 'node_modules', '.cache', 'mukda'))
