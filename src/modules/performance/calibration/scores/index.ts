// The scores of a round, the highest first, as a page and an export.

export {scoresRoutes} from './scores.routes.ts'
export {readableForms} from './scores.store.ts'
export {scoresSheet} from './scores-sheet.ts'
