import {translator} from '#core'
import type {Facts, RuleSubject, Subject} from '#core/rules'
import {formatDay, fullName} from '#thai'
import {appoints, linePath, type OrderAction, resigns} from '../order.ts'
import {kindText} from '../reinstatement.ts'
import {type LineRead, lineIdsWithin, linesToEvaluate, linesTouched} from './rule-subject.store.ts'
import {appointmentFactsOf, type RuleSubjectLine, resignationFactsOf} from './rule-subject-line.ts'
import {appointment, resignation} from './subjects.ts'
import {linesUndone} from './undone.store.ts'

/** Names of records are in Thai for every reader. */
const t = translator('th')

const labelOf = (line: LineRead): string =>
  `${fullName(line)} ${kindText(line.action, line.action === 'instate' && line.before.hadLeft, t)} ${formatDay(line.effectiveOn, 'th', 'short')}`

const lineRuleSubject = (
  subject: Subject,
  actions: readonly OrderAction[],
  factsOf: (line: RuleSubjectLine) => Facts,
): RuleSubject => ({
  subject,
  record: 'OrderLine',
  keeper: 'hr-head',
  async facts({db}, which, on = null) {
    const lines = await linesToEvaluate(db, actions, which, on)
    return lines.map((line) => ({id: line.id, label: labelOf(line), unitId: line.unitId, facts: factsOf(line)}))
  },
  turningDays: (db, after) => linesUndone(db, actions, after),
  mend: (id, fact) => `${linePath(id)}/facts${places[fact] ?? ''}`,
  within: (db, {subject: page, id}) => (page in pages ? lineIdsWithin(db, pages[page] ?? 'orderId', id) : null),
  touchedBy: {hears: ['Order', 'Official'], ids: linesTouched(actions)},
})

/** The pages that show the results of lines, and the column by which each finds its lines. */
const pages: Readonly<Record<string, 'orderId' | 'officialId'>> = {Order: 'orderId', Official: 'officialId'}

/**
 * The form field for each fact that can be answered on the page for a line's facts. Facts from the order itself are
 * not changed there.
 */
const places: Readonly<Record<string, string>> = {
  orderedBy: '#f-orderedBy',
  delegationCited: '#f-delegationCited',
  consentOnFile: '#f-consent',
  provincialService: '#f-administration',
  toLevelRank: '#f-lowerLevel',
  fromLevelRank: '#f-lowerLevel',
  submittedOn: '#f-submittedOn',
  heldDays: '#f-heldDays',
  politicalOrElection: '#f-politicalOrElection',
}

/** Their facts are kept with the declarations of interests. */
export const rulesOfListedPosts = ['anti-corruption/post-change-notified', 'anti-corruption/interests-given-up']

export const appointmentRuleSubject = {
  ...lineRuleSubject(appointment, appoints, appointmentFactsOf),
  leaves: rulesOfListedPosts,
}
export const resignationRuleSubject = lineRuleSubject(resignation, resigns, resignationFactsOf)
