// Gives short names to the time limits and other parameters of disciplinary law. Each parameter is defined in a rule,
// where the office may override it.

import type {Deps, Reader} from '#core'
import {loadRuleDeadlines, type RuleDeadlineCalculator} from '#modules/compliance'
import type {Day} from '#thai'

const civilServiceParameter = (rule: string, name: string) => ({rule: `civil-service/${rule}`, name})
const findingParameter = (name: string) => ({rule: 'anti-corruption/finding-acted-on', name})

export const disciplineParameters = {
  tellComplainantDays: {rule: 'prime-minister/complaint-answered-in-15-days', name: 'days'},
  screeningDays: {rule: 'interior/complaint-routed', name: 'screeningDays'},
  factFindingDays: civilServiceParameter('fact-finding-time', 'days'),

  minorDays: civilServiceParameter('minor-case-time', 'withoutCommitteeDays'),
  minorInquiryDays: civilServiceParameter('minor-case-time', 'inquiryDays'),
  minorDecisionDays: civilServiceParameter('minor-case-time', 'decisionDays'),

  leastMembers: civilServiceParameter('inquiry-committee-composition', 'leastMembers'),
  /**
   * The quorum for any meeting of an inquiry committee, as a percentage of its members. Meetings that decide the
   * charges or the final opinion also need at least `leastPresent` members.
   */
  presentPercent: civilServiceParameter('inquiry-committee', 'presentPercent'),
  leastPresent: civilServiceParameter('inquiry-committee', 'leastPresent'),
  objectDays: civilServiceParameter('objection-decided', 'objectDays'),
  answerObjectionDays: civilServiceParameter('objection-decided', 'answerObjectionDays'),
  decideObjectionDays: civilServiceParameter('objection-decided', 'days'),
  firstMeetingDays: civilServiceParameter('inquiry-time', 'firstMeetingDays'),
  inquiryDays: civilServiceParameter('inquiry-time', 'inquiryDays'),
  longestExtensionDays: civilServiceParameter('inquiry-time', 'extensionDays'),
  reportDelayDays: civilServiceParameter('inquiry-time', 'reportDelayDays'),
  tellNaccDays: {rule: 'anti-corruption/inquiry-notified', name: 'days'},
  sendToCommitteeDays: civilServiceParameter('inquiry-report-sent', 'days'),

  naccDays: findingParameter('naccDays'),
  unusualWealthDays: findingParameter('unusualWealthDays'),
  paccDays: findingParameter('paccDays'),
  askReviewDays: findingParameter('reviewDays'),
  findingCourtDays: findingParameter('courtDays'),

  suspensionYears: civilServiceParameter('suspension-over-a-year', 'years'),
  inquiryAfterLeavingYears: civilServiceParameter('inquiry-after-leaving', 'years'),
  penaltyAfterLeavingYears: civilServiceParameter('penalty-after-leaving', 'years'),
  anewYears: civilServiceParameter('proceedings-anew', 'years'),

  lowCutPercent: civilServiceParameter('salary-cut-arithmetic', 'lowCutPercent'),
  highCutPercent: civilServiceParameter('salary-cut-arithmetic', 'highCutPercent'),
  leastCutMonths: civilServiceParameter('salary-cut-arithmetic', 'leastCutMonths'),
  mostCutMonths: civilServiceParameter('salary-cut-arithmetic', 'mostCutMonths'),
  lowReductionPercent: civilServiceParameter('salary-cut-arithmetic', 'lowReductionPercent'),
  highReductionPercent: civilServiceParameter('salary-cut-arithmetic', 'highReductionPercent'),
  roundingBaht: civilServiceParameter('salary-cut-arithmetic', 'roundingBaht'),
  reportUpDays: civilServiceParameter('decision-reported-up', 'days'),

  appealDays: civilServiceParameter('appeal-clock', 'appealDays'),
  appealDecisionDays: civilServiceParameter('appeal-clock', 'decisionDays'),
  appealExtensionDays: civilServiceParameter('appeal-clock', 'extensionDays'),
  mostAppealExtensions: civilServiceParameter('appeal-clock', 'mostExtensions'),
  carryOutDays: civilServiceParameter('appeal-clock', 'carryOutDays'),
  courtDays: civilServiceParameter('appeal-clock', 'courtDays'),
  grievanceDays: civilServiceParameter('grievance-in-30-days', 'days'),
} as const

export type DisciplineParameterName = keyof typeof disciplineParameters

/**
 * Maps the name of a docket deadline to the legal rule that calculates its due date (`dueOn`). A deadline that is not
 * listed here takes only the length of its period from a rule.
 */
const clockRules = {
  tellComplainant: disciplineParameters.tellComplainantDays.rule,
  findFacts: disciplineParameters.factFindingDays.rule,
  decideMinor: disciplineParameters.minorDays.rule,
  minorInquiry: disciplineParameters.minorInquiryDays.rule,
  decideOnReport: disciplineParameters.minorDecisionDays.rule,
  tellNacc: disciplineParameters.tellNaccDays.rule,
  decideObjection: disciplineParameters.decideObjectionDays.rule,
  firstMeeting: disciplineParameters.firstMeetingDays.rule,
  inquiry: disciplineParameters.inquiryDays.rule,
  sendToCommittee: disciplineParameters.sendToCommitteeDays.rule,
  actOnFinding: disciplineParameters.naccDays.rule,
  endSuspension: disciplineParameters.suspensionYears.rule,
  inquireAfterLeaving: disciplineParameters.inquiryAfterLeavingYears.rule,
  punishAfterLeaving: disciplineParameters.penaltyAfterLeavingYears.rule,
  finishAnew: disciplineParameters.anewYears.rule,
  reportUp: disciplineParameters.reportUpDays.rule,
  ruleOnAppeal: disciplineParameters.appealDecisionDays.rule,
  carryOut: disciplineParameters.carryOutDays.rule,
}

/** The rules that set the deadlines of dockets. */
export const docketDeadlineRuleIds: string[] = [...new Set(Object.values(clockRules))]

type RuleClock = keyof typeof clockRules

export const isRuleBasedDeadline = (clock: string): clock is RuleClock => clock in clockRules

/**
 * Returns the value of a legal parameter in force on a date. Its `dueOn` method calculates the due date of a deadline.
 */
export type DisciplineLaw = ((name: DisciplineParameterName, day: Day) => number) &
  Pick<RuleDeadlineCalculator<RuleClock>, 'dueOn'>

/**
 * Loads the parameters of disciplinary law in one query. Later lookups, for any parameter and date, need no further
 * queries.
 */
export async function loadDisciplineLaw({
  deps,
  db,
}: {
  deps: Pick<Deps, 'modules' | 'clock' | 'officeLaw'>
  db: Reader
}): Promise<DisciplineLaw> {
  const {number, dueOn} = await loadRuleDeadlines(deps, db, clockRules, disciplineParameters)
  return Object.assign(number, {dueOn})
}
