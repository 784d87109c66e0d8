// The scores of a round, the highest first, as a page and an export.

export {appraisalScoreList} from './scores.list.ts'
export {findReadableAppraisalIds} from './scores.store.ts'
