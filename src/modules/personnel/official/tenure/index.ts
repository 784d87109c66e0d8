// Periods of service: where and when officials worked, and the breaks that do not count.

export {
  type ServiceBreak,
  listServiceBreaksFromFile,
  listServiceBreaks,
  filterServiceBreaksSince,
  adjustStartForServiceBreaks,
  findOngoingServiceBreak,
  monthsBetween,
  overlapsServiceBreak,
} from './breaks.ts'
export {rankManagerialPosition, type ServicePeriod, loadServicePeriods, type Tenure, loadOfficialTenures} from './legs.store.ts'
