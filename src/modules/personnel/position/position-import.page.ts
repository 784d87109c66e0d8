import type {Translate} from '#core'
import type {Message} from '#lib'
import {rowAt} from '#lib/tables'
import type {readingPanel} from '#services/imports'
import type {JobProgress} from '#services/jobs'
import {confirmButton, type FormModel, pageHead} from '#web'
import {describeProblems, describeUnanswered, rowsShown, sendListPage} from '../workbook/listed.page.ts'
import {levelsName, positionsPath} from './position.ts'
import {
  type CheckedPosts,
  columns,
  positionImportPath,
  positionImportsPath,
  type ReadPost,
  type RefusedPost,
} from './position-import.ts'
import type {PositionImportTable} from './tables.ts'

const above = (t: Translate) => ({label: t('position.many'), href: positionsPath})

/** The form to send a workbook, with a guide to its columns. */
export function sendPositionsPage(form: FormModel, t: Translate) {
  const place = {
    title: t('positionImport.title'),
    above: [above(t)],
    lead: t('positionImport.lead'),
    action: positionImportsPath,
    back: positionsPath,
  }
  return sendListPage(place, columns, (field) => t(`positionImport.column.${field}`), form, t)
}

type Seen = {
  row: PositionImportTable
  job: JobProgress | null
  underWay: boolean
  reading: ReturnType<typeof readingPanel>
  query: {view?: string; after?: string}
  t: Translate
}

/** A preview. Rows with problems come first, because somebody has to correct them. */
export function positionImportPage({row, job, underWay, reading, query, t}: Seen) {
  const content = JSON.parse(row.content) as CheckedPosts
  const path = positionImportPath(row.id)
  const formatMessage = ({key, values}: Message) => t(key, values)
  const views: Record<'refused' | 'accepted', (ReadPost | RefusedPost)[]> = {
    refused: content.refused,
    accepted: content.accepted,
  }
  const {view, shown, ...paged} = rowsShown(views, path, query, (each, count) =>
    t(`positionImport.view.${each}`, {count}),
  )
  const mayApply = row.state === 'previewed' && !underWay && row.accepted > 0
  return {
    ...pageHead(row.fileName, above(t), {label: t('positionImport.title'), href: positionImportsPath}),
    id: row.id,
    href: path,
    state: {tone: row.state === 'applied' ? 'good' : 'info', label: t(`positionImport.state.${row.state}`)},
    sentence: t(`positionImport.sentence.${row.state}`, {accepted: row.accepted, refused: row.refused}),
    underWay,
    reading,
    progress:
      underWay && job ? {id: 'progress', label: t('positionImport.adding'), percent: job.percent, note: null} : null,
    failed: job?.state === 'failed' && job.error ? formatMessage(job.error) : null,
    apply: mayApply
      ? confirmButton(
          {
            action: `${path}/application`,
            label: t('positionImport.apply', {count: row.accepted}),
            what: t('positionImport.applyWhat', {count: row.accepted}),
            version: row.version,
            follows: [
              t('positionImport.applyLinks'),
              ...(row.refused > 0 ? [t('positionImport.applyLeaves', {count: row.refused})] : []),
              ...describeUnanswered(reading, t),
            ],
          },
          t,
        )
      : null,
    sendAgain: row.state === 'previewed' && row.refused > 0 ? positionImportsPath : null,
    toList: row.state === 'applied' ? positionsPath : null,
    ...paged,
    wrong: view === 'refused',
    items: shown.map((each) =>
      'post' in each
        ? {
            sheet: null,
            ...rowAt(each.row, content.sheets ?? []),
            number: each.post.number,
            title: each.post.title,
            kind: each.post.kind,
            rank: [each.post.positionType, levelsName(each.post)].filter(Boolean).join(' '),
            unit: each.unit,
            problems: [],
          }
        : {
            sheet: null,
            ...rowAt(each.row, content.sheets ?? []),
            number: each.number,
            title: each.title,
            kind: null,
            rank: '',
            unit: '',
            problems: describeProblems(each.problems, t),
          },
    ),
    none: t(`positionImport.none.${view}`),
  }
}
