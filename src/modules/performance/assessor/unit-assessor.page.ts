import {fullName} from '#thai'
import {type PageReader, pageHead} from '#web'
import {appraisalsCrumb} from '../round/round.ts'
import type {assessorsNamed} from './unit-assessor.store.ts'
import {assessorsPath} from './unit-assessor.ts'

type Named = Awaited<ReturnType<typeof assessorsNamed>>[number]

/** `/appraisal/assessors`: the units for which HR has named an assessor. */
export function assessorsPage(rows: readonly Named[], reader: PageReader) {
  const {t, today} = reader
  const add = `${assessorsPath}/new`
  return {
    ...pageHead(t('unitAssessor.many'), appraisalsCrumb(t)),
    lead: t('unitAssessor.lead'),
    add,
    items: rows.map((row) => ({
      id: row.id,
      unit: row.unitName,
      name: fullName(row),
      fromDay: row.fromDay,
      toDay: row.toDay,
      reason: row.reason,
      withdraw: `${assessorsPath}/${row.id}/withdrawal`,
      end: row.toDay === null || row.toDay >= today ? `${assessorsPath}/${row.id}/end` : null,
    })),
    next: null,
    total: rows.length,
    empty: {why: t('unitAssessor.none'), todo: null, action: null},
  }
}
