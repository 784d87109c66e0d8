// Exports the resolution register and the list of open tasks as workbooks, sorted and filtered like their pages.
import type {Reader} from '#core'
import {buildSortedOrGroupedExport, type SpreadsheetExport} from '#services/lists'
import type {PageViewerContext} from '#web'
import {resolutionSubject} from '../resolution/resolution.ts'
import {formatResolutionText} from '../resolution/resolution-wording.ts'
import {
  buildResolutionListSource,
  buildResolutionTaskListSource,
  isResolutionTaskOverdue,
  resolutionOutcomeBadge,
} from './register.source.ts'
import type {ResolutionFilter} from './register.store.ts'

type Query = Record<string, string>

export function buildResolutionsSheet(
  db: Reader,
  reader: PageViewerContext,
  filter: ResolutionFilter & {text: string},
  query: Query,
): Promise<SpreadsheetExport> {
  const {lang, t} = reader
  const source = buildResolutionListSource(db, reader, filter)
  return buildSortedOrGroupedExport(source, {query, lang}, async (arranged) => {
    const rows = arranged ?? (await source.readAll([]))
    return {
      name: t('resolutions.title'),
      sheet: t('resolutions.title'),
      headings: [
        t('resolutions.matter'),
        t('resolutions.committee'),
        t('resolutions.meeting'),
        t('resolutions.resolvedOn'),
        t('resolutions.outcome'),
        t('resolutions.wording'),
      ],
      widths: [50, 40, 12, 14, 20, 80],
      wrap: true,
      rows: rows.map((row) => [
        row.title,
        row.committeeName,
        `${row.number}/${row.year}`,
        {date: row.resolvedOn},
        resolutionOutcomeBadge(row, t).label,
        formatResolutionText(row, t),
      ]),
      count: rows.length,
      eventOf: (count) => ({
        type: 'committee.resolution.exported',
        subject: resolutionSubject,
        subjectId: 'all',
        after: {rows: count},
      }),
    }
  })
}

/** Builds the workbook of open tasks. A task with several owners has one row for each owner. */
export async function buildResolutionTasksSheet(
  db: Reader,
  reader: PageViewerContext,
  query: Query,
): Promise<SpreadsheetExport> {
  const {lang, today, t} = reader
  const source = await buildResolutionTaskListSource(db, reader)
  return buildSortedOrGroupedExport(source, {query, lang}, async (arranged) => {
    const rows = arranged ?? (await source.readAll([]))
    return {
      name: t('resolutions.tasks.title'),
      sheet: t('resolutions.tasks.title'),
      headings: [
        t('resolution.task.what'),
        t('resolution.task.who'),
        t('resolutions.matter'),
        t('resolutions.committee'),
        t('resolution.task.dueOn'),
        t('assignment.field.state'),
      ],
      widths: [60, 40, 50, 40, 14, 18],
      wrap: true,
      rows: rows.map((row) => [
        row.what,
        row.who,
        row.title,
        row.committeeName,
        row.dueOn === null ? null : {date: row.dueOn},
        t(isResolutionTaskOverdue(row, today) ? 'resolutions.tasks.late' : 'resolutions.tasks.notLate'),
      ]),
      count: rows.length,
      eventOf: (count) => ({
        type: 'committee.resolution.tasks-exported',
        subject: resolutionSubject,
        subjectId: 'all',
        after: {rows: count},
      }),
    }
  })
}
