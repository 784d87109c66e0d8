// The queries behind the list of officials: search, counts, and the list as of a past moment.

export {bucketsFor, bucketsForAll, noteBucketed, writeBuckets} from './bucket.store.ts'
export {bucketOf, lotsOf} from './bucket.ts'
export {cellOf, countsOf, isOf, sumOf} from './counts.store.ts'
export {
  columns,
  isFoundNow,
  type Kind,
  listAs,
  listOfficials,
  listOfficialsOn,
  type OfficialListQuestion,
  type OfficialListRow,
  type OfficialThenRow,
  officialByIndex,
  ofToday,
  type Place,
  type ThenQuestion,
  viewOf,
} from './list.store.ts'
