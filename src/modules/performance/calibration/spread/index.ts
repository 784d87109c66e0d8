// The distribution of a round's scores over the grades, as a chart and an export.

export {scoreDistributionRoutes} from './spread.routes.ts'
export {visibleScoresCondition} from './spread.store.ts'
