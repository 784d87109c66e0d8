// Utilities that know nothing of the application: caches, clock, encryption, ids, tokens, lazy loading and refusals.

export {createNumberedFile, removeIdleTemporaryFiles, replaceFile} from './atomic-file.ts'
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
  getTrustedTimeAfterJump,
  hasClockJumped,
  hasClockJumpedSince,
  isClockInBuddhistEra,
  maxBackwardClockJumpMs,
  maxClockAheadOfRestoredDataMs,
  requireTrustedClock,
  setTrustedTime,
  trustedNow,
} from './clock-leap.ts'
export {isRootFolder, makePrivateFolder, readText} from './disk.ts'
export {blindIndex, decryptBytes, decryptFieldText, encryptBytes, encryptFieldText} from './encryption.ts'
export {
  contentFromBytes,
  createWholeContentQueue,
  type FileContent,
  fileChunkSize,
  readWholeContent,
  withWholeContent,
} from './file-content.ts'
export {idPattern, newId, pluckIds, shortIdCode} from './ids.ts'
export {enableEarlyGarbageCollection} from './little-memory.ts'
export {
  isMailAddress,
  maskMailAddress,
  maxMailAddressLength,
  parsePastedAddress,
  parsePastedAddresses,
} from './mail-address.ts'
export {toClientNetwork} from './network.ts'
export {once} from './once.ts'
export {buildQrCodeDataUrl} from './qr.ts'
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
  type RefusalFixLink,
  type RefusalKind,
  refusalHttpStatus,
} from './refusal.ts'
export {allocateReleasableBuffer, releaseBuffer} from './release.ts'
export {derivePurposeKey, findKeys, formatKeys, type Keys, parseKeys, readKeys, saveKeys} from './secrets.ts'
export {type SuppressibleCount, sumCounts, sumKnownCounts, suppressSmallCounts} from './small-numbers.ts'
export {type AssertSchemaAccepts, createImmutableJsonReader, type Json, readJson} from './stored-json.ts'
export {moveSystemTime, systemNow, toComputerTime} from './system-time.ts'
export {storeTemporarily, TemporaryDiskFullError, withTemporaryFile} from './temporary-file.ts'
export {hashToken, newToken} from './tokens.ts'
export {truncateWithEllipsis} from './truncate.ts'
