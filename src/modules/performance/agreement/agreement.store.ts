import {sql} from 'kysely'
import {
  type Ability,
  columnsMatchWords,
  entity,
  lockRow,
  type Reader,
  type RecordBatchSelector,
  readBatch,
  readInBatches,
  visible,
  type Writer,
} from '#core'
import {readJson} from '#lib'
import {fiscalYearEndSql, leftServiceStatus, unitNameOn} from '#modules/personnel'
import {authoredRequestsCondition} from '#services/approvals'
import {maxUnfinishedWorkItems} from '#web'
import {frameworkName} from '../framework/framework.ts'
import type {AgreementState, AgreementTable} from '../tables.ts'
import {agreementPath, agreementSubject, agreementTitle} from './agreement.ts'

export const agreements = entity('agreement', {
  subject: agreementSubject,
  event: 'performance.agreement',
  name: async (db, ids) => {
    const rows = await selectAgreementsWithUnitName(db).where('agreement.id', 'in', ids).execute()
    return new Map(rows.map((row) => [row.id, agreementTitle(row)]))
  },
  page: {
    label: 'agreement.one',
    messages: 'agreement',
    table: 'agreement',
    href: agreementPath,
    routine: ['indicator-added', 'indicator-changed', 'result-recorded', 'report-written'].map(
      (verb) => `performance.agreement.${verb}`,
    ),
  },
  as: {makerName: 'maker', receiverName: 'receiver', scale: 'scoreScale', signedOn: 'day'},
  say: {framework: (framework) => frameworkName(framework, 'th'), periods: (periods) => readJson(periods).join(', ')},
  // Events identify the responsible party by name, and the approval request has its own history, so these columns are
  // not logged.
  unlogged: ['officialId', 'state', 'receiverSignedOn', 'decisionId'],
})

export const selectAgreementsWithUnitName = (db: Reader) =>
  db
    .selectFrom('agreement')
    .innerJoin('unit', 'unit.id', 'agreement.unitId')
    .selectAll('agreement')
    .select(unitNameOn('unit', fiscalYearEndSql('agreement.fiscalYear')).as('unitName'))

export type AgreementWithUnitName = AgreementTable & {unitName: string}

export const findVisibleAgreement = (
  db: Reader,
  ability: Ability,
  id: string,
): Promise<AgreementWithUnitName | undefined> =>
  selectAgreementsWithUnitName(db)
    .where('agreement.id', '=', id)
    .where(visible(ability, 'read', 'Agreement', 'agreement'))
    .executeTakeFirst()

export const agreementById = (db: Reader, id: string): Promise<AgreementWithUnitName | undefined> =>
  selectAgreementsWithUnitName(db).where('agreement.id', '=', id).executeTakeFirst()

export const visibleAgreementIds = (db: Reader, ability: Ability) =>
  db
    .selectFrom('agreement')
    .select('agreement.id')
    .where(visible(ability, 'read', 'Agreement', 'agreement'))

export type AgreementFilter = {
  /** Null stands for all years. */
  fiscalYear: number | null
  framework: string | null
  state: AgreementState | 'all' | null
  text: string
}

const selectFilteredAgreements = (
  db: Reader,
  ability: Ability,
  {fiscalYear, framework, state, text}: AgreementFilter,
) => {
  let query = selectAgreementsWithUnitName(db).where(visible(ability, 'read', 'Agreement', 'agreement'))
  if (fiscalYear) query = query.where('agreement.fiscalYear', '=', fiscalYear)
  if (framework) query = query.where('agreement.framework', '=', framework)
  if (state !== 'all')
    query = state ? query.where('agreement.state', '=', state) : query.where('agreement.state', '<>', 'cancelled')
  if (!text) return query
  return query.where(columnsMatchWords(['unit.name', 'agreement.makerName'], text))
}

/**
 * Returns a page of the agreements that match the filter, newest first. `after` is the ID of the last agreement on the
 * previous page.
 */
export function searchAgreements(
  db: Reader,
  ability: Ability,
  {after, most, ...filter}: AgreementFilter & {after: string | null; most: number},
): Promise<AgreementWithUnitName[]> {
  let query = selectFilteredAgreements(db, ability, filter)
  if (after) query = query.where('agreement.id', '<', after)
  return query.orderBy('agreement.id', 'desc').limit(sql.lit(most)).execute()
}

export async function countAgreements(db: Reader, ability: Ability, filter: AgreementFilter): Promise<number> {
  const row = await selectFilteredAgreements(db, ability, filter)
    .clearSelect()
    .select(({fn}) => fn.countAll().as('count'))
    .executeTakeFirst()
  return Number(row?.count ?? 0)
}

/** The agreements of earlier years that still lack a signature. */
export const listEarlierUnsignedAgreements = (
  db: Reader,
  ability: Ability,
  year: number,
): Promise<AgreementWithUnitName[]> =>
  selectAgreementsWithUnitName(db)
    .where('agreement.fiscalYear', '<', year)
    .where('agreement.state', 'in', ['draft', 'proposed', 'half-signed'])
    .where(visible(ability, 'read', 'Agreement', 'agreement'))
    .orderBy('agreement.id')
    .limit(maxUnfinishedWorkItems)
    .execute()

/** The fiscal years in which the reader can see an agreement, the latest first. */
export async function listAgreementYears(db: Reader, ability: Ability): Promise<number[]> {
  const rows = await db
    .selectFrom('agreement')
    .select('fiscalYear')
    .distinct()
    .where(visible(ability, 'read', 'Agreement', 'agreement'))
    .orderBy('fiscalYear', 'desc')
    .execute()
  return rows.map(({fiscalYear}) => fiscalYear)
}

/** Locks a unit, so that of two concurrent drafts of one agreement the second finds the first. */
export const lockAgreementUnit = (db: Writer, unitId: string) =>
  lockRow(db, db.selectFrom('unit').select('id').where('id', '=', unitId)).execute()

/** Loads the name, position and unit of an official who makes an agreement. */
export const findAgreementPartyOfficial = (db: Reader, id: string) =>
  db
    .selectFrom('official')
    .innerJoin('unit', 'unit.id', 'official.unitId')
    .select(['official.id', 'official.title', 'official.firstName', 'official.surname'])
    .select(['official.positionTitle', 'official.unitId', 'unit.provinceId'])
    .where('official.id', '=', id)
    .executeTakeFirst()

/**
 * Builds the SQL condition for the approval requests on agreements that the user may manage as their submitter. If an
 * official submitted their own personal agreement, no one else may manage that request until the official leaves.
 */
export const manageableAgreementRequestsCondition = (_: Reader, ability: Ability) =>
  sql<boolean>`exists (select 1 from agreement where agreement.id = decision.subject_id
    and ${visible(ability, 'propose', agreementSubject, 'agreement')}
    and (${authoredRequestsCondition(ability)} or not exists (select 1 from account join official on official.id = account.official_id
      where account.id = decision.proposed_by and official.id = agreement.official_id
      and account.closed_at is null and official.status <> ${leftServiceStatus})))`

/**
 * Loads a batch of agreements for the compliance check. It omits cancelled agreements, drafts whose fiscal year has not
 * begun and, when checking another date, all agreements of later years.
 */
export function loadAgreementsForRuleCheck(
  db: Reader,
  which: RecordBatchSelector,
  {begun, past}: {begun: number; past: boolean},
): Promise<AgreementWithUnitName[]> {
  const rows = db
    .selectFrom('agreement')
    .innerJoin('unit', 'unit.id', 'agreement.unitId')
    .selectAll('agreement')
    .select('unit.name as unitName')
    .where('agreement.state', '<>', 'cancelled')
    .where((where) =>
      where.or([
        where('agreement.fiscalYear', '<=', begun),
        ...(past ? [] : [where('agreement.state', '<>', 'draft')]),
      ]),
    )
  return readBatch(rows, 'agreement.id', which)
}

export async function loadIndicatorsForRuleCheck(db: Reader, agreementIds: string[]) {
  const found = await readInBatches(agreementIds, (ids) =>
    db
      .selectFrom('indicator')
      .select(['agreementId', 'weight', 'direction', 'targets'])
      .where('agreementId', 'in', ids)
      .where('weight', '>', 0),
  )
  return Map.groupBy(found, ({agreementId}) => agreementId)
}

type AgreementSelection = {ids: string[]} | {most: number}

/**
 * Lists the uncancelled agreements that the user may put before a committee, each with its number of indicators.
 * `which` selects them by ID, or limits the list to the latest `most`.
 */
export function listAgreementsForAgenda(db: Reader, ability: Ability, which: AgreementSelection) {
  const query = db
    .selectFrom('agreement')
    .innerJoin('unit', 'unit.id', 'agreement.unitId')
    .selectAll('agreement')
    .select('unit.name as unitName')
    .select((of) =>
      of
        .selectFrom('indicator')
        .select(({fn}) => fn.countAll().as('count'))
        .whereRef('indicator.agreementId', '=', 'agreement.id')
        .where('indicator.weight', '>', 0)
        .as('indicators'),
    )
    .where(visible(ability, 'offer', 'Agreement', 'agreement'))
    .where('agreement.state', '<>', 'cancelled')
    .orderBy('agreement.fiscalYear', 'desc')
    .orderBy('agreement.id', 'desc')
  return ('ids' in which ? query.where('agreement.id', 'in', ['', ...which.ids]) : query.limit(which.most)).execute()
}
