// Registers the record types of agreements. A user who may read an agreement may read its events and the evidence for
// its results; an official responsible for an indicator may read those of that indicator.
import {can, canSome, type RecordKind} from '#core'
import {loadIndicatorNames, visibleIndicatorIds} from '../indicator/indicator.store.ts'
import {visibleResultIds} from '../indicator/result.store.ts'
import {indicatorPath, indicatorResultSubject, indicatorSubject} from '../indicator/result.ts'
import {agreements, manageableAgreementRequestsCondition} from './agreement.store.ts'
import {agreementSubject} from './agreement.ts'

const draftFields = new Set([
  'result',
  'numerator',
  'denominator',
  'rollUp',
  'score',
  'achievements',
  'obstacles',
  'plans',
])

/**
 * Hides the fields of draft results in the history from users who may read an office's agreements but not report on
 * them.
 */
const filterHistoryFields: NonNullable<RecordKind['fields']> = (ability, {unitId}) => {
  const ofOffice = {unitId, level: 'agency', officialId: null}
  const onlyFollows =
    can(ability, 'read', agreementSubject, ofOffice) && !can(ability, 'report', agreementSubject, ofOffice)
  return (name) => !onlyFollows || !draftFields.has(name)
}

export const agreementRecords: Record<string, RecordKind> = {
  [agreementSubject]: {
    ...(agreements.record[agreementSubject] as RecordKind),
    fields: filterHistoryFields,
    ownRequests: manageableAgreementRequestsCondition,
  },
  [indicatorSubject]: {
    label: 'agreement.indicatorOne',
    readable: (db, ability) => (canSome(ability, 'read', agreementSubject) ? visibleIndicatorIds(db, ability) : null),
    href: indicatorPath,
    names: loadIndicatorNames,
  },
  [indicatorResultSubject]: {
    label: 'agreement.resultOne',
    readable: (db, ability) => (canSome(ability, 'read', agreementSubject) ? visibleResultIds(db, ability) : null),
  },
}
