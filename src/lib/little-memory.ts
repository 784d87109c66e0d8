import {setFlagsFromString} from 'node:v8'

/**
 * Makes V8 collect its garbage early enough to keep the program small. Call it once the program is loaded: until
 * then there is little to collect, and this would only delay the start.
 */
export function enableEarlyGarbageCollection(): void {
  setFlagsFromString('--heap-growing-percent=20')
  // The command-line heap flags have already sized the main thread. Reset them, or they would override each worker's
  // smaller limit.
  setFlagsFromString('--min-semi-space-size=0 --max-semi-space-size=0')
}
