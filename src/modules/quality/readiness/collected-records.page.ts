// Builds links to the records that were checked automatically for conformance to an audit standard.

import type {Translate} from '#core'
import {qualityEvidenceLinkBuilders} from '#modules/audit'
import {assessmentPath} from '../assessment/assessment.ts'
import type {ConformanceCheckResult, ConformanceRecords} from './collector.ts'

/**
 * The maximum number of records that are linked. Further records are only counted, and can be found on their own list
 * page.
 */
const maxShown = 12

const links = {
  ...qualityEvidenceLinkBuilders,
  assessment: ({id, fiscalYear}: ConformanceRecords['assessment'], t: Translate) => ({
    label: t('readiness.assessment', {year: fiscalYear}),
    href: assessmentPath(id),
  }),
}

type Row = ConformanceCheckResult['shows'][number]

/**
 * Builds links to the records found by an automatic check of conformance with an audit standard. `noteOf` returns a
 * remark to show beside a record.
 */
export function buildConformanceRecordLinks(
  {kind}: ConformanceCheckResult,
  rows: readonly Row[],
  t: Translate,
  noteOf: (row: Row) => string | null = none,
) {
  // The cast is safe, because all rows of one conformance check have the record type that `kind` names.
  const linkTo = links[kind] as (row: Row, t: Translate) => {label: string; href: string}
  return {
    items: rows.slice(0, maxShown).map((row) => ({...linkTo(row, t), note: noteOf(row)})),
    more: rows.length > maxShown ? t('readiness.more', {count: rows.length - maxShown}) : null,
  }
}

const none = () => null
