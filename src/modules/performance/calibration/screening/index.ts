// The screening committee of a round, its opinions, and the decisions on its objections.

export {copyScreeningToAppraisalRounds} from './round-screening.actions.ts'
export {assignScreeningCommittee, recordScreeningOpinion} from './screening.actions.ts'
export type {ScreeningView} from './screening.page.ts'
export {loadScreeningView} from './screening.page.ts'
export {appraisalScreeningRoutes} from './screening.routes.ts'
export {
  countAppraisalsBlockedByObjection,
  findVisibleScreening,
  hasScreeningOpinion,
  hasUndecidedScoreListObjection,
  listScreeningOpinions,
} from './screening.store.ts'
export {roundScreeningPath, screenableAppraisalStates, screeningCommitteeKind} from './screening.ts'
