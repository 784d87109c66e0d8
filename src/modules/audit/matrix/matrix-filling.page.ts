// The pages on which rows are ticked: to take them from the library or from last time, and to make procedures of them.

import type {Translate} from '#core'
import type {FormState, Option} from '#web'
import type {Earlier} from '../engagement/earlier.store.ts'
import type {EngagementFile} from '../engagement/read-engagement.ts'
import type {Period} from '../programme/due-days.ts'
import {periodText} from '../programme/procedure-form.page.ts'
import {pathWith} from '../universe/auditable.ts'
import type {EarlierMatrix} from './earlier.store.ts'
import type {LibraryRow} from './library/library.ts'
import {lacksProcedure, matrixPath, sameRisk} from './matrix.ts'
import {matrixForm} from './matrix-form.page.ts'
import {rowLink, standingBadge} from './matrix-text.ts'
import {field} from './row-fields.ts'
import type {RowTexts} from './tables.ts'

const isNewTo =
  ({matrix}: EngagementFile) =>
  (row: RowTexts): boolean =>
    !matrix.some((there) => sameRisk(there, row))

const controlOf = ({control}: RowTexts, t: Translate): string =>
  control === null ? t('matrix.standing.no-control') : t('matrix.controlIs', {control})

/** A list in which every row can be read whole, without scrolling within it. */
const ticks = (options: Option[]) => field('ids', 'checkboxes', {options, width: 'medium'})

type Offer = {file: EngagementFile; library: readonly LibraryRow[]; subject: string | undefined}

/** First the subjects; then the rows of one, all ticked. */
export function takingPage({file, library, subject}: Offer, formState: FormState, t: Translate) {
  const path = `${matrixPath(file.engagement.id)}/library`
  const at = (name: string) => pathWith(path, [['subject', name]])
  const free = library.filter(isNewTo(file))
  const offered = free.filter((row) => row.subject === subject)
  const options = offered.map((row) => ({value: row.id, label: row.risk, help: controlOf(row, t)}))
  const form = {
    key: 'library',
    action: at(subject ?? ''),
    fields: [ticks(options)],
    values: {ids: offered.map(({id}) => id)},
  }
  return {
    ...matrixForm(file, form, formState, t),
    chosen: offered.length > 0 ? (subject ?? null) : null,
    none: free.length === 0 ? t('matrix.library.allHeld') : null,
    choose: t('matrix.library.subjects'),
    choices: [...Map.groupBy(free, (row) => row.subject)].map(([name, some]) => ({
      label: name,
      note: t('matrix.library.rows', {count: some.length}),
      href: at(name),
      current: name === subject,
    })),
  }
}

type Last = {file: EngagementFile; earlier: readonly EarlierMatrix[]; others: readonly Earlier[]; period: Period | null}

/** The rows of the closest of the earlier engagements are ticked. */
export function copyingPage({file, earlier, others, period}: Last, formState: FormState, t: Translate) {
  const path = `${matrixPath(file.engagement.id)}/earlier`
  const chosen = earlier.find(({same}) => same === 'chosen')
  const offered = earlier.flatMap(({matrix, same, title, fiscalYear: year}) =>
    matrix.filter(isNewTo(file)).map((row) => {
      const from = t(`matrix.earlier.${same}`, {title, year, result: standingBadge(row, t).label})
      return {row, value: row.id, label: `${row.subject}: ${row.risk}`, help: `${controlOf(row, t)} · ${from}`}
    }),
  )
  const closest = offered.filter(({row}) => row.engagementId === offered[0]?.row.engagementId)
  const form = {
    key: 'earlier',
    action: chosen ? `${path}?from=${chosen.id}` : path,
    fields: [
      ticks(offered),
      field('withProcedures', 'checkbox', {help: 'matrix.help.withProcedures', values: {days: periodText(period, t)}}),
    ],
    values: {ids: closest.map(({value}) => value), withProcedures: 'yes'},
  }
  return {
    ...matrixForm(file, form, formState, t),
    chosen: offered.length > 0 ? (chosen?.title ?? t('matrix.earlier.last')) : null,
    none: offered.length === 0 && earlier.length > 0 ? t('matrix.earlier.allHeld') : null,
    choose: t('matrix.earlier.others'),
    choices: others.map(({id, title, number, fiscalYear: year}) => ({
      label: title,
      note: t('engagement.numbered', {number, year}),
      href: `${path}?from=${id}`,
      current: id === chosen?.id,
    })),
  }
}

type Tests = {file: EngagementFile; team: Option[]; self: string | null; period: Period | null}

export function testsPage({file, team, self, period}: Tests, formState: FormState, t: Translate) {
  const options = file.matrix
    .filter(lacksProcedure)
    .map((row) => ({value: row.id, label: rowLink(row, t).label, help: row.test ?? ''}))
  const who = {label: 'programme.field.officialId', optional: true, blank: 'programme.field.nobody', options: team}
  const form = {
    key: 'tests',
    action: `${matrixPath(file.engagement.id)}/tests`,
    lead: `${t('matrix.form.tests.lead')} ${periodText(period, t)}`,
    fields: [ticks(options), field('officialId', 'select', who)],
    values: {ids: options.map(({value}) => value), officialId: self ?? ''},
  }
  return matrixForm(file, form, formState, t)
}
