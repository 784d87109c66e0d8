import {setFlagsFromString} from 'node:v8'

/**
 * Makes V8 collect its garbage early enough to keep the program small. Call it once the program is loaded: until
 * then there is little to collect, and this would only delay the start.
 */
export function useLittleMemory(): void {
  setFlagsFromString('--heap-growing-percent=20')
  // The start options have sized the main thread by now. Left in force, they would overrule each worker's smaller limit.
  setFlagsFromString('--min-semi-space-size=0 --max-semi-space-size=0')
}
