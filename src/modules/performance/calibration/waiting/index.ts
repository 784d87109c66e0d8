// Lists a round's pending appraisals with the person responsible for each, and lets HR record signatures given on
// paper.

export {bulkPaperSignatureRoutes, pendingAppraisalRoutes} from './waiting.routes.ts'
export {pendingAppraisalsSheet} from './waiting-sheet.ts'
