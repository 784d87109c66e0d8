// Lists whom the forms of a round wait for, and lets HR record signatures that were given on paper.

export {signedFormsRoutes, waitingRoutes} from './waiting.routes.ts'
export {waitingSheet} from './waiting-sheet.ts'
