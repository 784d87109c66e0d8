// The queries behind the list of officials: search, counts, and the list as of a past moment.

export {bucketsFor, bucketsForAll, queueOfficialIndexUpdates, writeBuckets} from './bucket.store.ts'
export {calculateOfficialBucket, batchSearchBuckets} from './bucket.ts'
export {findOfficialCountCell, loadOfficialCounts, countCellMatches, sumOfficialCounts} from './counts.store.ts'
export {
  officialListColumns,
  matchesCurrentOfficialText,
  type OfficialFilterColumn,
  listOfficialsWithView,
  listOfficials,
  listPastOfficials,
  type OfficialListQuery,
  type OfficialListRow,
  type PastOfficialListRow,
  findOfficialByIdIndex,
  currentOfficialsView,
  type OfficialListCursor,
  type PastOfficialListQuery,
  buildPastOfficialsView,
} from './list.store.ts'
