// The scores of a round, the highest first, as a page and an export.

export {appraisalScoresRoutes} from './scores.routes.ts'
export {findReadableAppraisalIds} from './scores.store.ts'
export {appraisalScoresSheet} from './scores-sheet.ts'
