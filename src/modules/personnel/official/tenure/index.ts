// Periods of service: where and when officials worked, and the breaks that do not count.

export {
  adjustStartForServiceBreaks,
  filterServiceBreaksSince,
  findOngoingServiceBreak,
  listServiceBreaks,
  listServiceBreaksFromFile,
  monthsBetween,
  overlapsServiceBreak,
  type ServiceBreak,
} from './breaks.ts'
export {findLevelSince, isSameLevel, type LevelPosting} from './level-since.ts'
export {
  loadOfficialTenures,
  loadServicePeriods,
  mayHaveDirected,
  rankManagerialPosition,
  type ServicePeriod,
  type Tenure,
} from './periods.store.ts'
