// The queries behind the list of officials: search, counts, and the list as of a past moment.

export {bucketsFor, bucketsForAll, queueOfficialIndexUpdates, writeBuckets} from './bucket.store.ts'
export {batchSearchBuckets, calculateOfficialSearchBucket} from './bucket.ts'
export {
  findOfficialHeadcountGroup,
  loadOfficialCounts,
  matchesOfficialCountFilter,
  sumOfficialCounts,
} from './counts.store.ts'
export {
  buildPastOfficialsView,
  currentOfficialsView,
  findOfficialByBlindIndex,
  listOfficials,
  listOfficialsWithChosenColumns,
  listPastOfficials,
  matchesCurrentOfficialText,
  type OfficialFilterColumn,
  type OfficialListCursor,
  type OfficialListQuery,
  type OfficialListRow,
  officialListColumns,
  type PastOfficialListQuery,
  type PastOfficialListRow,
} from './list.store.ts'
