import {defineInvariant, type Violation} from '#core'
import type {Day} from '#thai'
import {validateWholeWeight} from '../indicator/indicator.ts'
import type {AgreementTable} from '../tables.ts'
import {agreementSubject} from './agreement.ts'
import {loadAgreementStates} from './agreement-state.store.ts'

type AgreementState = Pick<AgreementTable, 'state' | 'signedOn'> & {
  /** The number of other agreements of the same party, year and framework that are not cancelled. */
  duplicateCount: number
  totalWeight: number
  /** The signed amendments, in the order of their editions. */
  changes: {id: string; makerSignedOn: Day | null; signedOn: Day | null}[]
  reports: {id: string; endsOn: Day; sentOn: Day | null}[]
}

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
 * A party has one agreement for a year and framework. Once it is submitted, its weights add up to 100. Its editions are
 * signed in order, and its reports follow their periods.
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
    ...checkEditionOrder(agreement),
    ...checkReportDates(agreement),
  ],
})
