import {defineInvariant, type Violation} from '#core'
import type {Day} from '#thai'
import {formatWeight, hundredPercentWeight} from '../decimal.ts'
import {validateWholeWeight} from '../indicator/indicator.ts'
import type {AgreementTable} from '../tables.ts'
import {agreementSubject} from './agreement.ts'
import {loadAgreementStates} from './agreement-state.store.ts'

type AgreementState = Pick<AgreementTable, 'state' | 'makerSignedOn' | 'signedOn'> & {
  /** The number of other agreements of the same party, year and framework that are not cancelled. */
  duplicateCount: number
  totalWeight: number
  /** The total weight in the amendment that is not signed yet, or 0. */
  amendedWeight: number
  /** The signed amendments, in the order of their editions. */
  changes: {id: string; makerSignedOn: Day | null; signedOn: Day | null}[]
  reports: {id: string; endsOn: Day; sentOn: Day | null}[]
}

function checkWeightLimit(key: string, total: number): Violation[] {
  const size = total - hundredPercentWeight
  if (size <= 0) return []
  const values = {total: formatWeight(total), over: formatWeight(size)}
  return [{key, field: 'weight', message: {key: 'agreement.problem.overWhole', values}, size}]
}

const checkSigningOrder = (agreement: AgreementState): Violation[] =>
  [{...agreement, id: ''}, ...agreement.changes]
    .filter(({makerSignedOn, signedOn}) => makerSignedOn && signedOn && makerSignedOn > signedOn)
    .map(({id}) => ({key: id, field: ['makerSignedOn', 'doneOn'], message: {key: 'agreement.fromPaper.makerLater'}}))

const checkEditionOrder = ({signedOn, changes}: AgreementState): Violation[] =>
  changes.flatMap((change, at) => {
    const previous = changes[at - 1]?.signedOn ?? signedOn
    const day = [change.signedOn, change.makerSignedOn].find((each) => each && previous && each < previous)
    if (!day || !previous) return []
    return {
      key: `${change.id} ${previous} ${day}`,
      field: [...(day === change.signedOn ? [] : ['makerSignedOn']), 'doneOn', 'signedOn'],
      message: {key: 'agreement.problem.editionOrder', values: {previous, day}},
    }
  })

const checkReportDates = ({reports}: AgreementState): Violation[] =>
  reports
    .filter(({sentOn, endsOn}) => sentOn !== null && sentOn < endsOn)
    .map(({id, endsOn}) => ({
      key: id,
      field: 'doneOn',
      message: {key: 'agreement.report.letter.beforeEnd', values: {day: endsOn}},
    }))

/**
 * A party has one agreement for a year and framework. Its weights never exceed 100, and add up to 100 once it is
 * submitted. Its parties sign in order, its editions are signed in order, and its reports follow their periods.
 */
export const agreementConsistency = defineInvariant({
  name: 'performance.agreement',
  record: agreementSubject,
  table: 'agreement',
  correctedBy: 'propose',
  load: loadAgreementStates,
  check: (agreement: AgreementState) => [
    ...(agreement.duplicateCount > 0 ? [{message: {key: 'agreement.problem.there'}, isDuplicate: true as const}] : []),
    ...(agreement.state === 'draft' ? [] : validateWholeWeight(agreement.totalWeight).map(({message}) => ({message}))),
    ...checkWeightLimit('agreement', agreement.totalWeight),
    ...checkWeightLimit('amendment', agreement.amendedWeight),
    ...checkSigningOrder(agreement),
    ...checkEditionOrder(agreement),
    ...checkReportDates(agreement),
  ],
})

const emptyDraft: AgreementState = {
  state: 'draft',
  makerSignedOn: null,
  signedOn: null,
  duplicateCount: 0,
  totalWeight: 0,
  amendedWeight: 0,
  changes: [],
  reports: [],
}

/** Lists the errors of a form that sets only the given parts of an agreement. */
export const listAgreementProblems = (
  today: Day,
  after: Partial<AgreementState>,
  before: Partial<AgreementState> = {},
) => agreementConsistency.listProblems(today, {...emptyDraft, ...after}, {...emptyDraft, ...before})
