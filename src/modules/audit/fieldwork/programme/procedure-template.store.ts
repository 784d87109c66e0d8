import {type Expression, type SqlBool, sql} from 'kysely'
import {type Ability, columnsMatchWords, entity, type Reader, visible} from '#core'
import type {ProcedureTemplateTable} from '../engagement/tables.ts'
import type {ProcedureTexts} from './procedure.ts'
import {type LibraryFilter, procedureLibraryPath} from './procedure-template.ts'

/** The entity for library procedures. Anyone who may read the library may also read their history. */
export const procedureTemplates = entity('procedureTemplate', {
  subject: 'ProcedureTemplate',
  event: 'audit.procedure-template',
  name: 'subject',
  page: {label: 'programme.library.one', href: () => procedureLibraryPath},
  as: {subject: 'auditSubject', what: 'procedure'},
  known: ['subject'],
  // Left out of the audit trail: `sortKey` only sorts the rows, and the event's type already shows a withdrawal.
  unlogged: ['sortKey', 'withdrawn'],
})

const templates = (db: Reader, ability: Ability) =>
  db.selectFrom('procedureTemplate').where(visible(ability, 'read', 'ProcedureTemplate', 'procedureTemplate'))

const listWithdrawnValues = (withdrawn: LibraryFilter['withdrawn']): (0 | 1)[] =>
  withdrawn === 'all' ? [0, 1] : [withdrawn ? 1 : 0]

const filterConditions = ({text, subject, withdrawn}: LibraryFilter): Expression<SqlBool>[] => [
  sql<SqlBool>`${sql.ref('procedureTemplate.withdrawn')} in (${sql.join(listWithdrawnValues(withdrawn))})`,
  ...(subject ? [sql<SqlBool>`${sql.ref('procedureTemplate.subject')} = ${subject}`] : []),
  ...(text
    ? [columnsMatchWords(['procedureTemplate.subject', 'procedureTemplate.purpose', 'procedureTemplate.what'], text)]
    : []),
]

export type ProcedureTemplateCursor = Pick<ProcedureTemplateTable, 'sortKey' | 'id'>

/** Lists one page of library procedures, ordered by subject, starting after the cursor `after`. */
export const listProcedureTemplates = (
  db: Reader,
  ability: Ability,
  filter: LibraryFilter,
  {after, limit}: {after: ProcedureTemplateCursor | null; limit: number},
): Promise<ProcedureTemplateTable[]> =>
  procedureTemplates
    .all(db, ability)
    .where((where) => where.and(filterConditions(filter)))
    .$if(after !== null, (query) =>
      query.where((where) =>
        where.and([
          where('sortKey', '>=', after?.sortKey ?? ''),
          where.or([where('sortKey', '>', after?.sortKey ?? ''), where('id', '>', after?.id ?? '')]),
        ]),
      ),
    )
    .orderBy('sortKey')
    .orderBy('id')
    .limit(sql.lit(limit))
    .execute()

export async function countProcedureTemplates(db: Reader, ability: Ability, filter: LibraryFilter): Promise<number> {
  const {count} = await templates(db, ability)
    .select(({fn}) => fn.countAll<number>().as('count'))
    .where((where) => where.and(filterConditions(filter)))
    .executeTakeFirstOrThrow()
  return Number(count)
}

/** Lists the distinct subjects in the procedure library, sorted. */
export async function listProcedureTemplateSubjects(
  db: Reader,
  ability: Ability,
  withdrawn: LibraryFilter['withdrawn'],
): Promise<string[]> {
  const rows = await templates(db, ability)
    .select(['subject', 'sortKey'])
    .distinct()
    .where('withdrawn', 'in', listWithdrawnValues(withdrawn))
    .orderBy('sortKey')
    .orderBy('subject')
    .limit(sql.lit(500))
    .execute()
  return [...new Set(rows.map(({subject}) => subject))]
}

export const visibleProcedureTemplates = (
  db: Reader,
  ability: Ability,
  ids: readonly string[],
): Promise<ProcedureTemplateTable[]> =>
  procedureTemplates
    .all(db, ability)
    .where('id', 'in', ids)
    .where('withdrawn', '=', 0)
    .orderBy('sortKey')
    .orderBy('id')
    .execute()

/** Finds an active library procedure with the same subject and description. */
export const findDuplicateProcedureTemplate = (db: Reader, unitId: string, {subject, what}: ProcedureTexts) =>
  db
    .selectFrom('procedureTemplate')
    .select('id')
    .where('unitId', '=', unitId)
    .where('withdrawn', '=', 0)
    .where('subject', '=', subject)
    .where('what', '=', what)
    .limit(sql.lit(1))
    .executeTakeFirst()
