export {type Break, breaksInFile, breaksOf, breaksSince, countedFrom, lastingBreak, monthsBetween} from './breaks.ts'
export {directingRank, type Leg, legsBetween} from './legs.store.ts'
export {type Tenure, tenureOf} from './tenure.store.ts'
