// Keeps what Node compiled for the next start. Loaded before the program, and no TypeScript itself: what takes the types
// away is 20 MB that a start from the cache never needs.
import {enableCompileCache} from 'node:module'
import {join} from 'node:path'

enableCompileCache(join(import.meta.dirname, '..', 'node_modules', '.cache', 'mukda'))
