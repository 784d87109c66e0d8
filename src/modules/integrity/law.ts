// Gives short names to the time limits and other parameters of disciplinary law. Each parameter is defined in a rule,
// where the office may override it.

import type {Deps, Reader} from '#core'
import {type Deadlines, deadlines} from '#modules/compliance'
import type {Day} from '#thai'

const civil = (rule: string, name: string) => ({rule: `civil-service/${rule}`, name})
const finding = (name: string) => ({rule: 'anti-corruption/finding-acted-on', name})

export const lawNumbers = {
  tellComplainantDays: {rule: 'prime-minister/complaint-answered-in-15-days', name: 'days'},
  screeningDays: {rule: 'interior/complaint-routed', name: 'screeningDays'},
  factFindingDays: civil('fact-finding-time', 'days'),

  minorDays: civil('minor-case-time', 'withoutCommitteeDays'),
  minorInquiryDays: civil('minor-case-time', 'inquiryDays'),
  minorDecisionDays: civil('minor-case-time', 'decisionDays'),

  leastMembers: civil('inquiry-committee-composition', 'leastMembers'),
  /**
   * The percentage of members that every meeting requires. Meetings on the charge and on the opinion also require
   * `leastPresent` members.
   */
  presentPercent: civil('inquiry-committee', 'presentPercent'),
  leastPresent: civil('inquiry-committee', 'leastPresent'),
  objectDays: civil('objection-decided', 'objectDays'),
  answerObjectionDays: civil('objection-decided', 'answerObjectionDays'),
  decideObjectionDays: civil('objection-decided', 'days'),
  firstMeetingDays: civil('inquiry-time', 'firstMeetingDays'),
  inquiryDays: civil('inquiry-time', 'inquiryDays'),
  longestExtensionDays: civil('inquiry-time', 'extensionDays'),
  reportDelayDays: civil('inquiry-time', 'reportDelayDays'),
  tellNaccDays: {rule: 'anti-corruption/inquiry-notified', name: 'days'},
  sendToCommitteeDays: civil('inquiry-report-sent', 'days'),

  naccDays: finding('naccDays'),
  unusualWealthDays: finding('unusualWealthDays'),
  paccDays: finding('paccDays'),
  askReviewDays: finding('reviewDays'),
  findingCourtDays: finding('courtDays'),

  suspensionYears: civil('suspension-over-a-year', 'years'),
  inquiryAfterLeavingYears: civil('inquiry-after-leaving', 'years'),
  penaltyAfterLeavingYears: civil('penalty-after-leaving', 'years'),
  anewYears: civil('proceedings-anew', 'years'),

  lowCutPercent: civil('salary-cut-arithmetic', 'lowCutPercent'),
  highCutPercent: civil('salary-cut-arithmetic', 'highCutPercent'),
  leastCutMonths: civil('salary-cut-arithmetic', 'leastCutMonths'),
  mostCutMonths: civil('salary-cut-arithmetic', 'mostCutMonths'),
  lowReductionPercent: civil('salary-cut-arithmetic', 'lowReductionPercent'),
  highReductionPercent: civil('salary-cut-arithmetic', 'highReductionPercent'),
  roundingBaht: civil('salary-cut-arithmetic', 'roundingBaht'),
  reportUpDays: civil('decision-reported-up', 'days'),

  appealDays: civil('appeal-clock', 'appealDays'),
  appealDecisionDays: civil('appeal-clock', 'decisionDays'),
  appealExtensionDays: civil('appeal-clock', 'extensionDays'),
  mostAppealExtensions: civil('appeal-clock', 'mostExtensions'),
  carryOutDays: civil('appeal-clock', 'carryOutDays'),
  courtDays: civil('appeal-clock', 'courtDays'),
  grievanceDays: civil('grievance-in-30-days', 'days'),
} as const

export type LawNumber = keyof typeof lawNumbers

/**
 * Maps each deadline whose due date a rule calculates (`dueOn`) to that rule. For other deadlines, the rule supplies
 * only the length of the period.
 */
const clockRules = {
  tellComplainant: lawNumbers.tellComplainantDays.rule,
  findFacts: lawNumbers.factFindingDays.rule,
  decideMinor: lawNumbers.minorDays.rule,
  minorInquiry: lawNumbers.minorInquiryDays.rule,
  decideOnReport: lawNumbers.minorDecisionDays.rule,
  tellNacc: lawNumbers.tellNaccDays.rule,
  decideObjection: lawNumbers.decideObjectionDays.rule,
  firstMeeting: lawNumbers.firstMeetingDays.rule,
  inquiry: lawNumbers.inquiryDays.rule,
  sendToCommittee: lawNumbers.sendToCommitteeDays.rule,
  actOnFinding: lawNumbers.naccDays.rule,
  endSuspension: lawNumbers.suspensionYears.rule,
  inquireAfterLeaving: lawNumbers.inquiryAfterLeavingYears.rule,
  punishAfterLeaving: lawNumbers.penaltyAfterLeavingYears.rule,
  finishAnew: lawNumbers.anewYears.rule,
  reportUp: lawNumbers.reportUpDays.rule,
  ruleOnAppeal: lawNumbers.appealDecisionDays.rule,
  carryOut: lawNumbers.carryOutDays.rule,
}

type RuleClock = keyof typeof clockRules

export const hasRule = (clock: string): clock is RuleClock => clock in clockRules

/**
 * Returns the value of a legal parameter in force on a date. Its `dueOn` method calculates the due date of a deadline.
 */
export type Law = ((name: LawNumber, day: Day) => number) & Pick<Deadlines<RuleClock>, 'dueOn'>

/**
 * Loads the parameters of disciplinary law in one query. Later lookups, for any parameter and date, need no further
 * queries.
 */
export async function lawOf({
  deps,
  db,
}: {
  deps: Pick<Deps, 'modules' | 'clock' | 'officeLaw'>
  db: Reader
}): Promise<Law> {
  const {number, dueOn} = await deadlines(deps, db, clockRules, lawNumbers)
  return Object.assign(number, {dueOn})
}
