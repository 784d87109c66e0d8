// Lists a round's pending appraisals with the person responsible for each, and lets HR record signatures given on
// paper.

export {signedFormsRoutes, waitingRoutes} from './waiting.routes.ts'
export {waitingSheet} from './waiting-sheet.ts'
