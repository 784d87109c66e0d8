import {setFlagsFromString} from 'node:v8'

/**
 * Makes V8 collect its garbage early enough to keep the program small. Call it once the program is loaded: until
 * then there is little to collect, and this would only delay the start.
 */
export function useLittleMemory(): void {
  setFlagsFromString('--heap-growing-percent=20')
  // V8 would hold on to freed pages for eight seconds, and to 32 MB of large ones. Older ones complain of these flags.
  if (Number.parseInt(process.versions.node, 10) >= 26)
    setFlagsFromString('--memory-pool-timeout=1 --no-large-page-pool')
  // The start options have sized the main thread by now. Left in force, they would overrule each worker's smaller limit.
  setFlagsFromString('--min-semi-space-size=0 --max-semi-space-size=0')
}
