import {setFlagsFromString} from 'node:v8'

/**
 * Makes V8 collect its garbage early enough to keep the program small. Call it once the program is loaded: until
 * then there is little to collect, and this would only delay the start.
 */
export const useLittleMemory = (): void => setFlagsFromString('--heap-growing-percent=20')
