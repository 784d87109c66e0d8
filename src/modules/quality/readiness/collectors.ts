// Which collectors show what about which standard. For standards without one, a person is asked for evidence.
import {assessmentCollectors} from './assessment-collectors.ts'
import type {Collector} from './collector.ts'
import {engagementCollectors} from './engagement-collectors.ts'
import {findingCollectors} from './finding-collectors.ts'
import {planCollectors} from './plan-collectors.ts'
import {unitCollectors} from './unit-collectors.ts'

/** Messages: `readiness.collector.<name>`. */
export const collectors = {
  ...unitCollectors,
  ...planCollectors,
  ...engagementCollectors,
  ...findingCollectors,
  ...assessmentCollectors,
} as const satisfies Record<string, Collector>

export type CollectorName = keyof typeof collectors

/** The edition whose standards the collectors are sorted by. Other editions are reached through their crosswalk. */
export const collectedEdition = 'global-2024'

export const speakFor: Readonly<Record<string, readonly CollectorName[]>> = {
  '1.1': ['seriousAtOnce', 'disagreementReported'],
  '1.2': ['ethicsAcknowledged'],
  '2.1': ['noLookBack'],
  '2.2': ['noOtherDuty'],
  '2.3': ['impairmentsDisclosed'],
  '3.2': ['trained'],
  '4.1': ['selfAssessed'],
  '4.2': ['programmeFirst', 'papersReviewed'],
  '4.3': ['closureVerified', 'conditionAgainstCriteria'],
  '5.2': ['reportSent'],
  '6.1': ['charterApproved'],
  '6.2': ['charterApproved', 'charterPublished', 'charterReviewed'],
  '6.3': ['reportDecided'],
  '7.1': ['reportsToGovernor', 'independenceConfirmed'],
  '8.1': ['yearReported'],
  '8.2': ['daysPlanned'],
  '8.3': ['selfAssessed', 'assessmentReported'],
  '8.4': ['externallyAssessed'],
  '9.1': ['universeAssessed'],
  '9.2': ['longTermPlan'],
  '9.3': ['procedures'],
  '9.4': ['planFromRisk', 'planInTime'],
  '9.5': ['othersRegistered'],
  '10.1': ['budgetPlanned'],
  '10.2': ['daysPlanned', 'ledFromStart'],
  '11.1': ['planPublished', 'openingMeeting', 'exitMeeting'],
  '11.2': ['fiveParts'],
  '11.3': ['reportInTime', 'reportSent'],
  '11.5': ['disagreementReported'],
  '12.1': ['selfAssessed'],
  '12.2': ['planCarriedOut', 'yearReported'],
  '12.3': ['papersReviewed'],
  '13.1': ['noticeFirst', 'openingMeeting'],
  '13.2': ['risksConsidered'],
  '13.3': ['objectivesAndScope'],
  '13.4': ['criteriaSet'],
  '13.5': ['ledFromStart'],
  '13.6': ['programmeFirst'],
  '14.1': ['papersKept'],
  '14.2': ['conditionAgainstCriteria'],
  '14.3': ['effectStated'],
  '14.4': ['actionAgreed'],
  '14.5': ['concluded'],
  '14.6': ['proceduresDocumented', 'papersReviewed'],
  '15.1': ['reportComplete', 'reportSent'],
  '15.2': ['followedUp', 'closureVerified'],
}
