// Lists of an engagement's working papers, ordered by reference and without their long texts.
import {
  type Ability,
  buildConcatenatedQuery,
  cachedConcatenatedQuery,
  canAccessAllMatchingRows,
  isDatabaseServer,
  type Reader,
  rawQuery,
  runConcatenatedQuery,
} from '#core'
import type {AuditProcedureTable, WorkingPaperTable} from '../engagement/tables.ts'

const openNoteCountSql = '(select count(*) from review_note where paper_id = working_paper.id and cleared_at is null)'

const listColumns = {
  id: 'working_paper.id',
  engagementId: 'working_paper.engagement_id',
  reference: 'reference',
  referenceKey: 'reference_key',
  title: 'title',
  state: 'state',
  preparedOn: 'prepared_on',
  preparerName: 'preparer.name',
  reviewerName: 'reviewer.name',
  procedurePosition: 'audit_procedure.position',
  openNotes: openNoteCountSql,
} as const

/** A row of the working paper list, with the names of the preparer and reviewer and the number of open review notes. */
export type ListedWorkingPaper = Pick<
  WorkingPaperTable,
  'id' | 'engagementId' | 'reference' | 'referenceKey' | 'title' | 'state' | 'preparedOn'
> & {
  preparerName: string | null
  reviewerName: string | null
  procedurePosition: AuditProcedureTable['position'] | null
  openNotes: number
}

/**
 * The filter for listing working papers. `mine` is the preparer's account id, `notes` keeps only papers with open
 * review notes, and `unitId` is the engagement's audit unit. Absent filters add no condition.
 */
export type WorkingPaperListQuery = {
  engagementId: string
  unitId: string
  state?: WorkingPaperTable['state'] | undefined
  mine?: string | undefined
  procedure?: string | undefined
  notes?: 'yes' | undefined
  after?: string | undefined
}

type Condition = readonly [text: string, ...values: string[]]

function buildConditions({
  engagementId,
  state,
  mine,
  procedure,
  notes: open,
  after,
}: Omit<WorkingPaperListQuery, 'unitId'>) {
  const ifPresent = (text: string, value: string | undefined): Condition[] =>
    value === undefined ? [] : [[text, value]]
  const all: Condition[] = [
    ['working_paper.engagement_id = ?', engagementId],
    ...ifPresent('state = ?', state),
    ...ifPresent('preparer_id = ?', mine),
    ...ifPresent('procedure_id = ?', procedure),
    ...(open === undefined ? [] : [[`${openNoteCountSql} > 0`] as const]),
    ...ifPresent('reference_key > ?', after),
  ]
  return {where: all.map(([text]) => text).join(' and '), values: all.flatMap(([, ...values]) => values)}
}

const buildListQuery = (db: Reader, where: string, limit: number) =>
  cachedConcatenatedQuery(`papers|${isDatabaseServer(db)}|${limit}|${where}`, () =>
    buildConcatenatedQuery<ListedWorkingPaper>(
      db,
      {columns: listColumns, order: ['referenceKey'], numbers: ['procedurePosition', 'openNotes']},
      (selected) => `select ${selected} from working_paper
        left join account as preparer on preparer.id = preparer_id
        left join account as reviewer on reviewer.id = reviewer_id
        left join audit_procedure on audit_procedure.id = procedure_id
        where ${where} order by reference_key limit ${limit}`,
    ),
  )

/** Lists the working papers after the sort key `query.after`. */
export async function listWorkingPapers(
  db: Reader,
  ability: Ability,
  query: WorkingPaperListQuery,
  limit: number,
): Promise<ListedWorkingPaper[]> {
  if (!canAccessAllMatchingRows(ability, 'read', 'WorkingPaper', query)) return []
  const {where, values} = buildConditions(query)
  return runConcatenatedQuery(db, buildListQuery(db, where, limit), values)
}

type EngagementScope = Pick<WorkingPaperListQuery, 'engagementId' | 'unitId'>

/** Lists all working papers of an engagement, for the printed index. */
export async function listAllWorkingPapers(
  db: Reader,
  ability: Ability,
  of: EngagementScope,
): Promise<ListedWorkingPaper[]> {
  const all: ListedWorkingPaper[] = []
  if (!canAccessAllMatchingRows(ability, 'read', 'WorkingPaper', of)) return all
  for (let after: string | undefined; ;) {
    const {where, values} = buildConditions({...of, after})
    const some = await runConcatenatedQuery(db, buildListQuery(db, where, batchSize), values)
    all.push(...some)
    if (some.length < batchSize) return all
    after = some.at(-1)?.referenceKey
  }
}

const batchSize = 500

export type WorkingPaperCounts = Record<WorkingPaperTable['state'], number>

/** How many papers of the engagement are in each state. */
export async function selectWorkingPaperCounts(db: Reader, engagementId: string): Promise<WorkingPaperCounts> {
  const text = 'select state, count(*) as count from working_paper where engagement_id = ? group by state'
  const counts: WorkingPaperCounts = {draft: 0, prepared: 0, reviewed: 0}
  for (const {state, count} of await rawQuery<{state: keyof WorkingPaperCounts; count: number}>(db, text, [
    engagementId,
  ]))
    counts[state] = Number(count)
  return counts
}

/** Counts already loaded working papers by status. */
export function countWorkingPapersByState(rows: readonly Pick<ListedWorkingPaper, 'state'>[]): WorkingPaperCounts {
  const counts: WorkingPaperCounts = {draft: 0, prepared: 0, reviewed: 0}
  for (const {state} of rows) counts[state] += 1
  return counts
}
