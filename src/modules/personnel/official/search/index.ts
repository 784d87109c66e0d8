// The queries behind the list of officials: search, counts, and the list as of a past moment.

export {bucketsFor, bucketsForAll, noteBucketed, writeBuckets} from './bucket.store.ts'
export {bucketOf, lotsOf} from './bucket.ts'
export {cellOf, countsOf, forgetCounts, isOf, sumOf} from './counts.store.ts'
export {
  columns,
  isFoundNow,
  type Kind,
  listAs,
  listOfficials,
  type OfficialListQuestion,
  type OfficialListRow,
  officialByIndex,
  ofToday,
  type Place,
} from './list.store.ts'
export {listOfficialsOn, type OfficialThenRow, type ThenQuestion, viewOf} from './list-on.store.ts'
