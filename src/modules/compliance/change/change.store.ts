import type {Expression, SqlBool} from 'kysely'
import {buildNameLookup, cachedQuery, entity, type Reader, rowById, visible, type Writer} from '#core'
import {buildRequestRecordIdFilter} from '#services/approvals'
import {compliancePaths} from '../addresses.ts'
import {parseChangeSummary} from './change.ts'
import type {RuleImpactTable} from './tables.ts'

export const ruleChanges = entity('ruleChange', {
  subject: 'RuleChange',
  event: 'compliance.change',
  name: buildNameLookup('ruleChange', (row) => parseChangeSummary(row, 'th').title),
  page: {
    label: 'ruleChange.one',
    messages: 'ruleChange',
    table: 'rule_change',
    href: compliancePaths.change,
    ownRequests: (db, ability) =>
      buildRequestRecordIdFilter(
        db
          .selectFrom('ruleChange')
          .select('id')
          .where(visible(ability, 'edit', 'RuleChange', 'ruleChange')),
      ),
  },
  say: {summary: (_, row) => parseChangeSummary(row, 'th').lines},
  unlogged: ['ruleId', 'keeper', 'content', 'typed', 'shippedFingerprint', 'impactJobId', 'impactCount', 'removes'],
})

const selectApprovedChanges = (db: Reader) => db.selectFrom('ruleChange').where('state', '=', 'approved').orderBy('id')

export const approvedRuleChangeIds = cachedQuery((db: Reader) => selectApprovedChanges(db).select('id'))

export const listApprovedRuleChanges = (db: Reader) => selectApprovedChanges(db).selectAll().execute()

export const ruleChangeById = (db: Reader, id: string) => rowById(db, 'ruleChange', id)

/** Lists the changes of some rules, earliest first, except withdrawn ones. */
export const listChangesOfRules = (db: Reader, ruleIds: readonly string[]) =>
  db
    .selectFrom('ruleChange')
    .selectAll()
    .where('ruleId', 'in', ruleIds)
    .where('state', '<>', 'withdrawn')
    .orderBy('id')
    .execute()

export const listChangesOfRule = (db: Reader, ruleId: string) => listChangesOfRules(db, [ruleId])

export const deleteChangeImpact = (db: Writer, changeId: string) =>
  db.deleteFrom('ruleImpact').where('changeId', '=', changeId).execute()

const selectVisibleImpact = (db: Reader, visible: Expression<SqlBool>, changeId: string) =>
  db.selectFrom('ruleImpact as ruleResult').where('changeId', '=', changeId).where(visible)

export const listRuleChangeImpactRows = (
  db: Reader,
  visible: Expression<SqlBool>,
  changeId: string,
  offset: number,
  limit: number,
) =>
  selectVisibleImpact(db, visible, changeId)
    .selectAll()
    .orderBy('subject')
    .orderBy('subjectId')
    .limit(limit)
    .offset(offset)
    .$castTo<RuleImpactTable>()
    .execute()

export const listRuleChangeImpactIds = (db: Reader, visible: Expression<SqlBool>, changeId: string) =>
  selectVisibleImpact(db, visible, changeId).select('id').execute()

export const countRuleChangeImpactByOutcome = (db: Reader, visible: Expression<SqlBool>, changeId: string) =>
  selectVisibleImpact(db, visible, changeId)
    .select(({fn}) => ['outcomeBefore', 'outcomeAfter', fn.countAll().as('count')])
    .groupBy(['outcomeBefore', 'outcomeAfter'])
    .orderBy('outcomeAfter')
    .orderBy('outcomeBefore')
    .execute()
