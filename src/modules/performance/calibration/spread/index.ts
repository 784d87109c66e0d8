// The distribution of a round's scores over the grades, as a chart and an export.

export {score} from './spread.page.ts'
export {spreadRoutes} from './spread.routes.ts'
export {scoresWithin} from './spread.store.ts'
export {spreadSheet} from './spread-sheet.ts'
