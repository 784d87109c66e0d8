// The distribution of a round's scores over the grades, as a chart and an export.

export {formatScoreHundredths} from './spread.page.ts'
export {scoreDistributionRoutes} from './spread.routes.ts'
export {visibleScoresCondition} from './spread.store.ts'
export {scoreDistributionSheet} from './spread-sheet.ts'
