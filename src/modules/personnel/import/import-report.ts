// The report of an import for the command line and for other programs: the output of `import officials --json`.
import type {Reader, Translate, Tx} from '#core'
import type {Message} from '#lib'
import {type Answers, type CellProblem, type Remark, rowAt} from '#lib/tables'
import {type QuestionView, questionViews} from '#services/imports'
import {headingOf} from '../workbook/columns.ts'
import type {WorkbookReading} from '../workbook/reading.ts'
import type {ImportCounts} from './import.ts'
import {clearing} from './import-cleared.ts'
import type {ImportDirectory} from './import-directory.ts'
import {doubting} from './import-doubts.ts'
import type {Planned} from './import-match.ts'
import {missingCallout} from './import-missing.ts'
import {cellsChanged} from './import-row.ts'
import {plain} from './import-value.ts'

type Place = ReturnType<typeof rowAt>

/** `before` and `after` are plain text: days as `YYYY-MM-DD`, pay in baht without commas, null for empty. */
export type ImportReport = ImportCounts & {
  read: number
  problems: (Place & {column: string; value: string; problem: string; hint: string})[]
  warnings: (Partial<Place> & {column?: string; problem: string})[]
  changes: (Place & {column: string; before: string | null; after: string | null})[]
  questions: QuestionView[]
  /** The names of people in service who are not in the workbook, if there are any. */
  missing?: string[]
}

type Sight = Pick<Tx, 'ability' | 'today'> & {db: Reader}

/** Collects a report: first from the reading, then from the rows, a batch at a time. */
export function reporting(
  {db, ability, today}: Sight,
  reading: WorkbookReading,
  {namesOf}: ImportDirectory,
  answers: Answers,
  t: Translate,
) {
  const formatMessage = (message: Message | null) => (message ? t(message.key, message.values) : '')
  const problemOf = ({row, column, value, problem, hint}: CellProblem) => ({
    row,
    column,
    value,
    problem: formatMessage(problem),
    hint: formatMessage(hint),
  })
  const warningOf = ({problem, ...where}: Remark) => ({...where, problem: formatMessage(problem)})
  const report: ImportReport = {
    read: reading.read,
    created: 0,
    changed: 0,
    unchanged: 0,
    refused: reading.refused.length,
    problems: reading.problems.map(problemOf),
    warnings: [...reading.table.remarks, ...reading.warnings].map(warningOf),
    changes: [],
    questions: questionViews(reading.table, t),
  }
  const cleared = clearing(namesOf)
  const doubts = doubting({answers, namesOf, today, byPerson: false})
  async function onMissing(remarks: Remark[]) {
    const missing = await missingCallout(db, ability, remarks, t)
    if (missing) report.missing = missing.items.map(({text}) => text)
  }
  return {
    report,
    hooks: {doubts, onMissing},
    add(planned: readonly Planned[]) {
      cleared.add(planned)
      for (const row of planned) {
        report[row.outcome] += 1
        for (const warning of row.warnings) report.warnings.push(warningOf(warning))
        if (row.outcome === 'refused') for (const problem of row.problems) report.problems.push(problemOf(problem))
        if (row.outcome !== 'changed') continue
        for (const {field, before, after} of cellsChanged(row.changes, namesOf))
          report.changes.push({
            row: row.row,
            column: headingOf(field),
            before: plain(field, before),
            after: plain(field, after),
          })
      }
    },
    finish() {
      report.questions.push(...questionViews({...reading.table, questions: doubts.questions()}, t))
      report.warnings.push(...cleared.remarks().map(warningOf))
      report.problems.sort(byRow)
      report.warnings.sort(byRow)
      for (const each of [...report.problems, ...report.warnings, ...report.changes])
        if (each.row !== undefined) Object.assign(each, rowAt(each.row, reading.table.sheets))
      return report
    },
  }
}

const byRow = (one: {row?: number}, other: {row?: number}) => (one.row ?? 0) - (other.row ?? 0)
