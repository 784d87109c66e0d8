// What is offered for a matrix from the library and from last time, and the choices around it (`audit/matrix/taking`).

import type {Translate} from '#core'
import type {Earlier} from '../engagement/earlier.store.ts'
import type {EngagementFile} from '../engagement/read-engagement.ts'
import type {EarlierMatrix} from './earlier.store.ts'
import type {LibraryRow} from './library/library.ts'
import {matrixPath, sameRisk, withSubject} from './matrix.ts'
import {standingBadge} from './matrix-text.ts'
import type {RowTexts} from './tables.ts'

const isNewTo =
  ({matrix}: EngagementFile) =>
  (row: RowTexts): boolean =>
    !matrix.some((there) => sameRisk(there, row))

const controlOf = ({control}: RowTexts, t: Translate): string =>
  control === null ? t('matrix.standing.no-control') : t('matrix.controlIs', {control})

/** First the subjects; then the rows of one, all ticked. */
export function libraryOffer(
  file: EngagementFile,
  library: readonly LibraryRow[],
  subject: string | undefined,
  t: Translate,
) {
  const pathOf = (name: string) => withSubject(`${matrixPath(file.engagement.id)}/library`, name)
  const free = library.filter(isNewTo(file))
  const offered = free.filter((row) => row.subject === subject)
  return {
    options: offered.map((row) => ({value: row.id, label: row.risk, help: controlOf(row, t)})),
    ids: offered.map(({id}) => id),
    page: {
      action: pathOf(subject ?? ''),
      chosen: offered.length > 0 ? (subject ?? null) : null,
      none: free.length === 0 ? t('matrix.library.allHeld') : null,
      choose: t('matrix.library.subjects'),
      choices: [...Map.groupBy(free, (row) => row.subject)].map(([name, some]) => ({
        label: name,
        note: t('matrix.library.rows', {count: some.length}),
        href: pathOf(name),
        current: name === subject,
      })),
    },
  }
}

/** The rows of the closest of the earlier engagements are ticked. */
export function earlierOffer(
  file: EngagementFile,
  earlier: readonly EarlierMatrix[],
  others: readonly Earlier[],
  t: Translate,
) {
  const path = `${matrixPath(file.engagement.id)}/earlier`
  const chosen = earlier.find(({same}) => same === 'chosen')
  const offered = earlier.flatMap(({matrix, same, title, fiscalYear: year}) =>
    matrix.filter(isNewTo(file)).map((row) => {
      const from = t(`matrix.earlier.${same}`, {title, year, result: standingBadge(row, t).label})
      return {row, value: row.id, label: `${row.subject}: ${row.risk}`, help: `${controlOf(row, t)} · ${from}`}
    }),
  )
  return {
    options: offered,
    ids: offered.filter(({row}) => row.engagementId === offered[0]?.row.engagementId).map(({value}) => value),
    page: {
      action: chosen ? `${path}?from=${chosen.id}` : path,
      chosen: offered.length > 0 ? (chosen?.title ?? t('matrix.earlier.last')) : null,
      none: offered.length === 0 && earlier.length > 0 ? t('matrix.earlier.allHeld') : null,
      choose: t('matrix.earlier.others'),
      choices: others.map(({id, title, number, fiscalYear: year}) => ({
        label: title,
        note: t('engagement.numbered', {number, year}),
        href: `${path}?from=${id}`,
        current: id === chosen?.id,
      })),
    },
  }
}
