// The screening committee of a round, its opinions, and the decisions on its objections.

export {screenAppraisals} from './round-screening.actions.ts'
export {nameCommittee, recordOpinion} from './screening.actions.ts'
export type {ScreeningShown} from './screening.page.ts'
export {readScreening} from './screening.page.ts'
export {screeningRoutes} from './screening.routes.ts'
export {
  formsObjectedTo,
  hasOpenList,
  isScreened,
  type OpinionRow,
  opinionsOf,
  visibleScreening,
} from './screening.store.ts'
export {roundScreeningPath, screeningKind, underScreening} from './screening.ts'
