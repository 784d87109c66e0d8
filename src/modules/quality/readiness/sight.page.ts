// Links to the records that a collector looked at.

import type {Translate} from '#core'
import {recordLinks} from '#modules/audit'
import {assessmentPath} from '../assessment/assessment.ts'
import type {Records, Sight} from './collector.ts'

/** If there are more, only their number is shown; the list of that kind of record has all of them. */
const mostShown = 12

const links = {
  ...recordLinks,
  assessment: ({id, fiscalYear}: Records['assessment'], t: Translate) => ({
    label: t('readiness.assessment', {year: fiscalYear}),
    href: assessmentPath(id),
  }),
}

type Row = Sight['shows'][number]

/** `noteOf`: a remark to show beside a record. */
export function linksTo({kind}: Sight, rows: readonly Row[], t: Translate, noteOf: (row: Row) => string | null = none) {
  // a sight holds records of one kind only
  const linkTo = links[kind] as (row: Row, t: Translate) => {label: string; href: string}
  return {
    items: rows.slice(0, mostShown).map((row) => ({...linkTo(row, t), note: noteOf(row)})),
    more: rows.length > mostShown ? t('readiness.more', {count: rows.length - mostShown}) : null,
  }
}

const none = () => null
