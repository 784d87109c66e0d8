// Lists a round's pending appraisals with the person responsible for each, and lets HR record signatures given on
// paper.

export {pendingAppraisalList} from './waiting.list.ts'
export {bulkPaperSignatureRoutes} from './waiting.routes.ts'
