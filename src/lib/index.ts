// Utilities that know nothing of the application: caches, clock, encryption, ids, tokens, lazy loading and refusals.

import './polyfills.ts'

export {createNumberedFile, replaceFile} from './atomic-file.ts'
export {createObjectCache} from './cache.ts'
export {
  addMs,
  type Clock,
  dayMs,
  fixedDateClock,
  fixedInstantClock,
  hourMs,
  minuteMs,
  startOfBangkokDay,
  systemClock,
} from './clock.ts'
export {
  clockDriftMs,
  hasClockLeapt,
  hasClockLeaptSince,
  isBuddhistClock,
  requireTrustedClock,
  setTrustedTime,
  trustedInstantAfterLeap,
  trustedNow,
} from './clock-leap.ts'
export {isRootFolder, makePrivateFolder, readText} from './disk.ts'
export {blindIndex, seal, sealBytes, unseal, unsealBytes} from './encryption.ts'
export {idPattern, newId, pluckIds, shortIdCode} from './ids.ts'
export {useLittleMemory} from './little-memory.ts'
export {
  isMailAddress,
  maskMailAddress,
  maxMailAddressLength,
  parsePastedAddress,
  parsePastedAddresses,
} from './mail-address.ts'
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
export {derivePurposeKey, type Keys, readKeys} from './secrets.ts'
export {type SuppressibleCount, sumCounts, suppressSmallCounts} from './small-numbers.ts'
export {type AcceptedBy, frozenJsonReader, type Json, readJson} from './stored-json.ts'
export {hashToken, newToken} from './tokens.ts'
