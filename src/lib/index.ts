// Utilities that know nothing of the application: caches, clock, encryption, ids, tokens, lazy loading and refusals.

import './polyfills.ts'

export {createNumberedFile, replaceFile} from './atomic-file.ts'
export {createObjectCache} from './cache.ts'
export {addMs, type Clock, fixedInstantClock, fixedDateClock, startOfBangkokDay, dayMs, hourMs, minuteMs, systemClock} from './clock.ts'
export {
  trustedInstantAfterLeap,
  clockDriftMs,
  hasClockLeapt,
  isBuddhistClock,
  hasClockLeaptSince,
  requireTrustedClock,
  trustedNow,
  setTrustedTime,
} from './clock-leap.ts'
export {isRootFolder, makePrivateFolder, readText} from './disk.ts'
export {blindIndex, unsealBytes, seal, sealBytes, unseal} from './encryption.ts'
export {shortIdCode, idPattern, pluckIds, newId} from './ids.ts'
export {useLittleMemory} from './little-memory.ts'
export {maskMailAddress, isMailAddress, maxMailAddressLength, parsePastedAddress, parsePastedAddresses} from './mail-address.ts'
export {toClientNetwork} from './network.ts'
export {once} from './once.ts'
export {qrPicture} from './qr.ts'
export {pooledRandomBytes} from './random-bytes.ts'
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
  refusalHttpStatus,
} from './refusal.ts'
export {releasableBytes, releaseBuffer} from './release.ts'
export {type Keys, derivePurposeKey, readKeys} from './secrets.ts'
export {type SuppressibleCount, suppressSmallCounts, sumCounts} from './small-numbers.ts'
export {type AcceptedBy, frozenJsonReader, type Json, readJson} from './stored-json.ts'
export {hashToken, newToken} from './tokens.ts'
