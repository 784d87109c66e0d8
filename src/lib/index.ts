// Utilities that know nothing of the application: caches, clock, encryption, ids, tokens, lazy loading and refusals.

import './polyfills.ts'

export {createNumberedFile, replaceFile} from './atomic-file.ts'
export {cacheFor} from './cache.ts'
export {addMs, type Clock, clockAt, clockOn, dayBegan, dayMs, hourMs, minuteMs, systemClock} from './clock.ts'
export {
  believedInstant,
  clockDriftMs,
  hasClockLeapt,
  isBuddhistClock,
  isLeapFrom,
  requireTrustedClock,
  trustedNow,
  trustTime,
} from './clock-leap.ts'
export {isRootFolder, makePrivateFolder, readText} from './disk.ts'
export {blindIndex, openBytes, seal, sealBytes, unseal} from './encryption.ts'
export {codeOf, idPattern, idsOf, newId} from './ids.ts'
export {useLittleMemory} from './little-memory.ts'
export {hinted, isMailAddress, longestAddress, pastedAddress, pastedAddresses} from './mail-address.ts'
export {networkOf} from './network.ts'
export {once} from './once.ts'
export {qrPicture} from './qr.ts'
export {someBytes} from './random-bytes.ts'
export {
  conflict,
  forbidden,
  invalid,
  invalidField,
  type Message,
  notFound,
  orNotFound,
  type Problem,
  Refusal,
  type RefusalKind,
  type Remedy,
  statusOf,
} from './refusal.ts'
export {releasableBytes, release} from './release.ts'
export {type Keys, keyFor, readKeys} from './secrets.ts'
export {type Figure, partsShown, sum} from './small-numbers.ts'
export {type AcceptedBy, frozenJsonReader, type Json, readJson} from './stored-json.ts'
export {hashToken, newToken} from './tokens.ts'
