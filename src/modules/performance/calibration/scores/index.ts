export {scoresRoutes} from './scores.routes.ts'
export {readableForms} from './scores.store.ts'
export {scoresSheet} from './scores-sheet.ts'
