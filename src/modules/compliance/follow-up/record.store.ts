// What a follow-up must know of the record behind a result: whether it is secret, and whom it is about.

import {type Ability, type Deps, type Reader, recordKinds, type Subject, type TableName} from '#core'
import type {RuleSubject} from '#core/rules'
import {pluckIds} from '#lib'
import {filesOfRecord} from '#services/files'
import {listPaperEntries, parseScanIds} from '#services/signatures'
import {followUpById} from './follow-up.store.ts'
import {findResultRuleSubject, followUpSubject} from './follow-up.ts'
import type {RecordRuleKey} from './tables.ts'

type Source = {db: Reader; modules: Deps['modules']}

/** Secrecy queries for the record types that inherit secrecy from their parent order or agenda item. */
const parentSecrecyQueries: Partial<Record<Subject, (db: Reader, id: string) => {execute(): Promise<unknown[]>}>> = {
  OrderLine: (db, id) =>
    db
      .selectFrom('personnelOrderLine as line')
      .innerJoin('personnelOrder', 'personnelOrder.id', 'line.orderId')
      .select('line.id')
      .where('line.id', '=', id)
      .where('personnelOrder.secret', '=', 1),
  Resolution: (db, id) =>
    db
      .selectFrom('resolution')
      .innerJoin('agendaItem', 'agendaItem.id', 'resolution.itemId')
      .select('resolution.id')
      .where('resolution.id', '=', id)
      .where('agendaItem.secrecy', '<>', 'open'),
}

const isAlwaysSecret = (modules: Deps['modules'], {secret, record}: RuleSubject): boolean =>
  secret === true || modules.some(({discreet, records}) => discreet && records?.[record])

/** Whether any record of a subject can be secret. Unlike `isSecretResult`, it needs no query. */
export const canBeSecret = (modules: Deps['modules'], subject: RuleSubject): boolean =>
  isAlwaysSecret(modules, subject) ||
  subject.record in parentSecrecyQueries ||
  recordKinds({modules}).get(subject.record)?.isSecret !== undefined

/**
 * Whether a result is about a secret record. Such a result must not appear in an approval request, a finding or an
 * email.
 */
export async function isSecretResult({db, modules}: Source, result: RecordRuleKey): Promise<boolean> {
  const subject = findResultRuleSubject(modules, result)
  if (!subject || isAlwaysSecret(modules, subject)) return true
  const {record} = subject
  if ((await parentSecrecyQueries[record]?.(db, result.subjectId).execute())?.length) return true
  return (await recordKinds({modules}).get(record)?.isSecret?.({db, modules}, result.subjectId)) === true
}

/**
 * Maps each record type that is about one official to its database table. All these tables have an `officialId` column.
 */
const tablesWithOfficialId: Partial<Record<Subject, TableName>> = {
  Accused: 'accused',
  Agreement: 'agreement',
  AppraisalResult: 'appraisal',
  Gift: 'gift',
  OfficialLeave: 'officialLeave',
  OrderLine: 'personnelOrderLine',
  PostChange: 'postChange',
  SalaryLine: 'salaryLine',
}

/**
 * Finds the official whom a result is about, with their account if they have one. For a personnel file or an auditor,
 * the record's ID is the official's ID.
 */
export function findOfficialOfResult({db, modules}: Source, result: RecordRuleKey) {
  const record = findResultRuleSubject(modules, result)?.record
  const table = (record && tablesWithOfficialId[record]) as 'officialLeave' | undefined
  const id = table ? db.selectFrom(table).select('officialId').where('id', '=', result.subjectId) : result.subjectId
  return db
    .selectFrom('official')
    .leftJoin('account', 'account.officialId', 'official.id')
    .select(['firstName', 'surname', 'account.id as accountId'])
    .where('official.id', '=', id)
    .executeTakeFirst()
}

/**
 * Whether a follow-up's files are hidden from the user. Evidence, such as a medical certificate, is hidden whenever the
 * record's own files are. The scan of a signed exception is never hidden.
 */
export async function isEvidenceHidden(deps: Source, ability: Ability, id: string, fileId?: string): Promise<boolean> {
  const followUp = await followUpById(deps.db, id)
  const kind = followUp && recordKinds(deps).get(findResultRuleSubject(deps.modules, followUp)?.record ?? '')
  if (!followUp || !(await kind?.hidesFiles?.(deps, ability, followUp.subjectId))) return false
  const scans = (await listPaperEntries(deps.db, {subject: followUpSubject, id})).flatMap(parseScanIds)
  const fileIds = fileId ? [fileId] : pluckIds(await filesOfRecord(deps.db, followUpSubject, id))
  return fileIds.some((each) => !scans.includes(each))
}
