// Periods of service: where and when officials worked, and the breaks that do not count.

export {
  type Break,
  breaksInFile,
  breaksOf,
  breaksSince,
  countedFrom,
  lastingBreak,
  monthsBetween,
  overlaps,
} from './breaks.ts'
export {directingRank, type Leg, legsBetween, type Tenure, tenureOf} from './legs.store.ts'
