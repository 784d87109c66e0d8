// Whoever may read an agreement may read its events and the evidence for its results. Whoever answers for an indicator
// may read that indicator's.
import {canSome, type RecordKind} from '#core'
import {indicatorNames, visibleIndicatorIds} from '../indicator/indicator.store.ts'
import {visibleResultIds} from '../indicator/result.store.ts'
import {indicatorPath, indicatorSubject, resultSubject} from '../indicator/result.ts'
import {agreements} from './agreement.store.ts'
import {agreementSubject} from './agreement.ts'

export const agreementRecords: Record<string, RecordKind> = {
  ...agreements.record,
  [indicatorSubject]: {
    label: 'agreement.indicatorOne',
    readable: (db, ability) => (canSome(ability, 'read', agreementSubject) ? visibleIndicatorIds(db, ability) : null),
    href: indicatorPath,
    names: indicatorNames,
  },
  [resultSubject]: {
    label: 'agreement.resultOne',
    readable: (db, ability) => (canSome(ability, 'read', agreementSubject) ? visibleResultIds(db, ability) : null),
  },
}
