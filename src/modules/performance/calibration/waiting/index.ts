export {signedFormsRoutes} from './signed-forms.routes.ts'
export {waitingRoutes} from './waiting.routes.ts'
export {waitingSheet} from './waiting-sheet.ts'
