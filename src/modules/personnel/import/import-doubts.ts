// Asks the user to confirm workbook values that may be mistyped or older than the register's values, and withholds them
// until then. A workbook does not show how old a cell is, so the official's change history is used instead.
import {listEventPayloads, type Reader} from '#core'
import type {Message} from '#lib'
import {findAnswerChoice, type ImportAnswers, type ImportQuestion} from '#lib/tables'
import type {Day} from '#thai'
import {fieldsByOfficialHistoryKind} from '../official/official-correction.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {findUnusualOfficialValues} from '../official/unusual.ts'
import {personnelColumnHeading} from '../workbook/columns.ts'
import type {FieldChange} from './import.ts'
import {pickChangedValues} from './import-effect.ts'
import {formatImportedName, type ImportRowPlan, rejectImportRow} from './import-plan.ts'
import {listChangedCells, type WorkbookUnitNameLookup} from './import-row.ts'
import {formatImportValue} from './import-value.ts'

type Row = ImportRowPlan<OfficialRow>
type History = Awaited<ReturnType<typeof listEventPayloads>>

/**
 * Groups of fields that are accepted or rejected together, because applying half of a promotion or name change would
 * store data that was never true.
 */
const linkedFields: string[][] = [
  [...fieldsByOfficialHistoryKind.posting, 'personnelType'],
  ['title', 'firstName', 'surname'],
]

/**
 * Checks whether a field may have changed in the personnel register after the workbook was prepared. Returns the time
 * of that change, or undefined if the official's history suggests none.
 */
function changedAt({field, after}: FieldChange, history: History, byPerson: boolean): string | undefined {
  const reversed = history.filter(({type}) => type.endsWith('.import-reversed')).map(({after}) => after?.importId)
  const events = history.filter(
    ({before = {}, after = {}}) => field in before && field in after && !reversed.includes(after.importId),
  )
  const last = events.at(-1)
  if (!last || (!byPerson && last.type.endsWith('.imported'))) return
  if (last.type.endsWith('.corrected')) return last.at
  // The field's last change was not a manual correction. In that case, question the workbook's value only if the field
  // held that same value earlier, so that the import would undo a change.
  return events.some(({before}) => before?.[field] === after) ? last.at : undefined
}

const kinds = ['former', 'newer', 'salary'] as const
type Kind = (typeof kinds)[number]

const bulkQuestionKeys = {
  former: 'import.doubt.allFormer',
  newer: 'import.doubt.allNewer',
  salary: 'import.doubt.allSalaries',
}

const choices = [
  {value: 'register', label: {key: 'import.doubt.register'}},
  {value: 'workbook', label: {key: 'import.doubt.workbook'}},
]

/** The maximum number of unanswered questions shown for each type. Further questions appear once these are answered. */
const maxOpenQuestions = 50
/** The number of open questions from which the user can answer all of them at once. */
const minQuestionsForBulkAnswer = 4

/**
 * The input for checking imported values that may be outdated or wrong. `byPerson` is false for an unattended import,
 * in which no user sees a preview. Such an import protects a stored value from being overwritten only if it was last
 * changed outside an import.
 */
type Context = {answers: ImportAnswers; namesOf: WorkbookUnitNameLookup; today: Day; byPerson: boolean}

export type SuspiciousImportValueChecker = ReturnType<typeof createSuspiciousImportValueChecker>

export function createSuspiciousImportValueChecker({answers, namesOf, today, byPerson}: Context) {
  const questionsByKind: Record<Kind, ImportQuestion[]> = {former: [], newer: [], salary: []}
  const answerTo = (id: string) => findAnswerChoice(choices, answers[id])?.value ?? null

  /**
   * Adds a question about whether to take a doubtful value from the spreadsheet. Returns true if the user has already
   * chosen the spreadsheet's value. While the question is unanswered, the personnel register keeps its current value.
   */
  function isChosen(kind: Kind, id: string, column: string, asks: Message): boolean {
    const answer = answerTo(id) ?? answerTo(`${kind}:all`)
    questionsByKind[kind].push({id, asks, column, choices, rows: 1, answer})
    return answer === 'workbook'
  }

  function takes(kind: Kind, row: Row, name: string, changes: FieldChange[], at = ''): boolean {
    const cells = listChangedCells(changes, namesOf)
    const side = (side: 'before' | 'after') =>
      cells.map((cell) => formatImportValue(cell.field, cell[side], 'th') ?? '–').join(', ')
    const column = cells.map(({field}) => personnelColumnHeading(field)).join(', ')
    const values = {name, column, before: side('before'), after: side('after'), at}
    const asks: Message = {key: kind === 'newer' ? 'import.doubt.newer' : 'import.doubt.salary', values}
    // The question's ID includes the version of the official's record. If the record changes again, the user's earlier
    // answer no longer matches and is ignored.
    const id = `${kind}:${row.row}:${changes[0]?.field}:${'stored' in row ? row.stored.version : 0}`
    const isTaken = isChosen(kind, id, column, asks)
    if (!isTaken) row.warnings.push({row: row.row, column, problem: {key: 'import.doubt.kept', values}})
    return isTaken
  }

  const isImplausible = (before: OfficialRow | null, after: Parameters<typeof findUnusualOfficialValues>[1]) =>
    byPerson && findUnusualOfficialValues(before, after, today).some(({field}) => field === 'salary')

  function settle(row: Row, histories: ReadonlyMap<string, History>, formerIds: ReadonlySet<string>): Row {
    if (row.outcome === 'created' && formerIds.has(row.nationalId)) {
      const asks = {key: 'import.doubt.former', values: {name: formatImportedName(row.official)}}
      if (!isChosen('former', `former:${row.row}`, personnelColumnHeading('nationalId'), asks))
        return rejectImportRow(row, 'former')
    }
    if (row.outcome === 'created' && isImplausible(null, row.official)) {
      const change = {field: 'salary', before: null, after: row.official.salary} as const
      return takes('salary', row, formatImportedName(row.official), [change])
        ? row
        : {...row, official: {...row.official, salary: null}}
    }
    if (row.outcome !== 'changed') return row
    const {stored, values} = row
    const groups = Map.groupBy(row.changes, ({field}) => linkedFields.find((fields) => fields.includes(field)) ?? field)
    const kept = [...groups].flatMap(([group, changes]) => {
      const at = changes.map((change) => changedAt(change, histories.get(stored.id) ?? [], byPerson)).find(Boolean)
      if (!at && !(group === 'salary' && isImplausible(stored, values))) return []
      return takes(at ? 'newer' : 'salary', row, formatImportedName(stored), changes, at) ? [] : changes
    })
    const changes = row.changes.filter((change) => !kept.includes(change))
    if (changes.length === 0) return {...row, outcome: 'unchanged'}
    return {...row, changes, values: {...values, ...pickChangedValues(kept, 'before')}}
  }

  return {
    async settle(db: Reader, planned: Row[], formerIds: ReadonlySet<string>): Promise<Row[]> {
      const ids = planned.flatMap((row) => (row.outcome === 'changed' ? row.stored.id : []))
      const histories = Map.groupBy(await listEventPayloads(db, 'Official', ids), ({subjectId}) => subjectId)
      return planned.map((row) => settle(row, histories, formerIds))
    },
    questions: (): ImportQuestion[] =>
      kinds.flatMap((kind) => {
        const id = `${kind}:all`
        const rest = questionsByKind[kind].filter((each) => answerTo(each.id) === null)
        const key = bulkQuestionKeys[kind]
        const forAll = {id, asks: {key, values: {count: rest.length}}, choices, rows: rest.length, answer: answerTo(id)}
        return [
          ...(rest.length >= minQuestionsForBulkAnswer || forAll.answer ? [forAll] : []),
          ...rest.slice(0, maxOpenQuestions),
          ...questionsByKind[kind].filter((each) => answerTo(each.id) !== null),
        ]
      }),
  }
}

export const omitSuspiciousValueAnswers = (answers: ImportAnswers): ImportAnswers =>
  Object.fromEntries(Object.entries(answers).filter(([id]) => !kinds.some((kind) => id.startsWith(`${kind}:`))))
