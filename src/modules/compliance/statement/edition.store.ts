import {buildNameLookup, cached, entity, type Reader, rowById, type SqlCondition, translator, type Writer} from '#core'
import {editionPath, formatStatementEditionTitle, statementAbilities, statementSubject} from './edition.ts'
import {parseStatementTallySnapshot, type ResultTally} from './statement.ts'

export const statementEditions = entity('complianceStatement', {
  subject: statementSubject,
  event: 'compliance.statement',
  name: buildNameLookup('complianceStatement', (row) => formatStatementEditionTitle(row, translator('th'))),
  page: {label: 'statement.one', messages: 'statement', href: editionPath, abilities: statementAbilities},
  unlogged: ['state', 'remedies', 'figures', 'document'],
})

export const statementEditionById = (db: Reader, id: string) => rowById(db, 'complianceStatement', id)

/** The editions of a year's statement, latest first. The caller checks the permission. */
export const listStatementEditions = cached((db, year: number) =>
  db
    .selectFrom('complianceStatement')
    .select(['id', 'edition', 'state', 'signedOn'])
    .where('fiscalYear', '=', year)
    .orderBy('edition', 'desc')
    .execute(),
)

export const deleteSecretResults = (db: Writer, statementId: string) =>
  db.deleteFrom('statementSecretResult').where('statementId', '=', statementId).execute()

/**
 * Loads the counts of secret results that were saved with a compliance statement, limited to the records that the user
 * may see today. Even a user with an oversight role may be excluded from a particular case.
 */
export async function loadStatementSecretResultCounts(
  db: Reader,
  statementId: string,
  visible: SqlCondition,
): Promise<ResultTally[]> {
  // The saved counts name no unit, so the statement's own unit stands for it.
  const saved = db
    .selectFrom('statementSecretResult as saved')
    .innerJoin('complianceStatement as statement', 'statement.id', 'saved.statementId')
    .select(['saved.subject', 'saved.subjectId', 'saved.ruleId', 'saved.tally', 'statement.unitId'])
    .where('saved.statementId', '=', statementId)
  const rows = await db.selectFrom(saved.as('ruleResult')).select('tally').where(visible).execute()
  return rows.map(({tally}) => parseStatementTallySnapshot(tally))
}
