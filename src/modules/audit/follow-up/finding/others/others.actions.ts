import {type Deps, hasChangedFields, type ReasonOnlyInput, type Tx} from '#core'
import {conflict, invalid, notFound, type Problem} from '#lib'
import {attachUploads} from '#services/files'
import type {Upload} from '#web'
import {buildFieldError} from '#web/fields'
import {agenciesById} from '../../../agencies.ts'
import {listOpenAuditUnits} from '../../../planning/auditor/auditor.store.ts'
import {assertNotBarredFromFinding} from '../barring-impairments.ts'
import {resolveFindingCategory} from '../category/category.actions.ts'
import {listFindingProblems} from '../finding.invariants.ts'
import {findings} from '../finding.store.ts'
import {assertFindingInFollowUp, lockFindingForFollowUp} from '../follow-up/follow-up.actions.ts'
import {listFindingFollowUps, listFindingResponses} from '../follow-up/follow-up.store.ts'
import {loadSeverityLevels} from '../severity.ts'
import type {FindingTable} from '../tables.ts'
import {nextReplyDueDate} from './others.demand.ts'
import type {ExternalAuditorReplyInput, ExternalFindingCorrection, ExternalFindingInput} from './others.fields.ts'
import {
  externalAuditorReplies,
  findVisibleAuditableArea,
  listFindingsOfSameLetter,
  listRepliesToExternalAuditor,
} from './others.store.ts'
import {externalReplyFileSubject, findLastReplyToExternalAuditor, validateNextReplyDate} from './others.ts'

/**
 * Registers a finding of another body. The agency sees it at once, but not the scan of the letter.
 * @throws Refusal forbidden; invalid, with all fields at once
 */
export async function registerExternalFinding(
  tx: Tx,
  unitId: string,
  input: ExternalFindingInput,
  scans: readonly Upload[] = [],
): Promise<string> {
  const unit = (await listOpenAuditUnits(tx.db)).find(({id}) => id === unitId)
  if (!unit) throw notFound()
  tx.require('draft', 'Finding', {unitId})
  const problems = await validateExternalFinding(tx, input, null)
  if (problems.length > 0) throw invalid(problems)
  await assertNotBarredFromFinding(tx, {unitId, agencyId: input.agencyId, engagementId: null})
  const {provinceId} = unit
  const category = await resolveFindingCategory(tx, input.category, null)
  const row = {...input, category, unitId, provinceId, number: 0, state: 'issued', closureVerified: 0} as const
  const id = await findings.add(tx, 'draft', row, 'registered')
  await attachUploads(tx, scans, {subject: 'Finding', subjectId: id, unitId})
  return id
}

/**
 * Validates another body's finding against stored data. An unchanged severity or agency is accepted even if it is no
 * longer in use.
 */
async function validateExternalFinding(
  tx: Tx,
  input: ExternalFindingInput,
  current: FindingTable | null,
): Promise<Problem[]> {
  const problems: Problem[] = []
  const wrong = (field: string, key: string) => problems.push({field, message: {key}})
  const agencies = await agenciesById(tx.db)
  const agency = agencies.get(input.agencyId)
  const sameAgency = input.agencyId === current?.agencyId
  if (!agency) wrong('agencyId', 'form.choiceUnknown')
  else if (agency.closedOn !== null && agency.closedOn <= input.issuedOn && !sameAgency)
    wrong('agencyId', 'audit.problem.agencyClosed')
  if (input.issuedOn > tx.today) wrong('issuedOn', 'audit.problem.notYet')
  if (input.receivedOn !== null && input.receivedOn > tx.today) wrong('receivedOn', 'audit.problem.notYet')
  const subject = await findVisibleAuditableArea(tx.db, tx.ability, input.auditableId)
  if (input.auditableId !== null && !subject) wrong('auditableId', 'form.choiceUnknown')
  if (subject && agency && agencies.get(subject.agencyId)?.officeId !== agency.officeId)
    wrong('auditableId', 'others.problem.otherAgency')
  const known =
    input.severity === current?.severity || (await loadSeverityLevels(tx.db, tx.today)).includes(input.severity)
  if (!known) wrong('severity', 'form.choiceUnknown')
  return problems
}

/**
 * Corrects a finding that an outside auditing body reported, with a reason. The finding can be moved to another agency
 * only if the current agency has not acted on it. Its issue date cannot be moved past any recorded response or
 * follow-up, and its due date cannot change after an extension.
 * @throws Refusal not-found if the finding does not exist or belongs to an engagement; forbidden; conflict if it is no
 * longer open or has changed meanwhile; invalid, listing all invalid fields
 */
export async function correctExternalFinding(
  tx: Tx,
  id: string,
  {version, reason, ...input}: ExternalFindingCorrection,
): Promise<void> {
  const row = await lockFindingForFollowUp(tx, id, 'draft', version)
  if (row.engagementId !== null) throw notFound()
  assertFindingInFollowUp(row)
  const problems = [
    ...(await validateExternalFinding(tx, input, row)),
    ...(await validateAgainstHistory(tx, row, input)),
  ]
  if (problems.length > 0) throw invalid(problems)
  const changes = {...input, category: await resolveFindingCategory(tx, input.category, row)}
  if (!hasChangedFields(row, changes)) throw conflict('followUp.problem.nothingCorrected')
  const amount = Math.max(...(['toReturn', 'damage'] as const).map((part) => (row[part] ?? 0) - (input[part] ?? 0)))
  const alert = {key: 'followUp.alert.lowered', values: {amount}}
  await findings.change(tx, row, changes, 'corrected', {reason, ...(amount > 0 && {alert})})
}

/** Returns errors for changes that conflict with responses, follow-ups or replies already recorded for the finding. */
async function validateAgainstHistory(tx: Tx, row: FindingTable, input: ExternalFindingInput): Promise<Problem[]> {
  const steps = await listFindingFollowUps(tx.db, row.id)
  const responses = await listFindingResponses(tx.db, row.id)
  const {issuedOn, toReturn} = input
  const problems = (await listFindingProblems(tx, row.id, () => ({issuedOn, toReturn}))).map((problem) => ({
    ...problem,
    field: problem.field === 'returned' ? 'toReturn' : 'issuedOn',
  }))
  if (input.agencyId !== row.agencyId && steps.length + responses.length > 0)
    problems.push({field: 'agencyId', message: {key: 'followUp.problem.agencyAtWork'}})
  if (input.dueOn !== row.dueOn && steps.some(({kind}) => kind === 'extension-granted'))
    problems.push({field: 'dueOn', message: {key: 'followUp.problem.extended'}})
  return problems
}

async function lockExternalFinding(tx: Tx, id: string, version: number | null): Promise<FindingTable> {
  const row = await lockFindingForFollowUp(tx, id, 'follow-up', version)
  if (row.engagementId !== null) throw notFound()
  return row
}

/**
 * Records a reply to the body that reported a finding, and to the selected other findings of the same letter. A closed
 * finding can still need a reply.
 * @throws Refusal not-found: the finding does not exist or belongs to an engagement; forbidden; conflict: it has
 * changed meanwhile; invalid
 */
export async function recordReplyToExternalAuditor(
  tx: Tx,
  deps: Deps,
  id: string,
  input: ExternalAuditorReplyInput,
  uploads: readonly Upload[],
): Promise<void> {
  const row = await lockExternalFinding(tx, id, input.version)
  const same = new Set((await listFindingsOfSameLetter(tx.db, row)).map((other) => other.id))
  const problems = [
    ...validateNextReplyDate(input),
    ...(input.also.every((other) => same.has(other)) ? [] : [buildFieldError('also', 'form.choiceUnknown')]),
  ]
  if (problems.length > 0) throw invalid(problems)
  const {letter, sentOn, words: text, nextDueOn, roundCountsFrom = null} = input
  for (const findingId of [id, ...input.also]) {
    const each = await findings.locked(tx, findingId, null)
    await assertNotBarredFromFinding(tx, each)
    const reply = await externalAuditorReplies.insert(tx, {
      findingId,
      letter,
      sentOn,
      roundCountsFrom,
      words: text,
      wasDueOn: each.replyDueOn,
    })
    // Replies can be entered out of order, so this reply may not be the most recent. The next reply's deadline is
    // calculated from the latest sending date of all replies.
    const latestSentOn = (await listRepliesToExternalAuditor(tx.db, [findingId]))
      .filter(({withdrawnReason}) => withdrawnReason === null)
      .reduce((latest, sent) => (sent.sentOn > latest ? sent.sentOn : latest), sentOn)
    const replyDueOn = await nextReplyDueDate(deps, tx.db, each, latestSentOn, nextDueOn)
    await findings.change(tx, each, {replyDueOn}, 'source-replied', {
      ...reply.payload,
      ...(text && {reason: text}),
    })
    await attachUploads(tx, uploads, {subject: externalReplyFileSubject, subjectId: reply.id, unitId: each.unitId})
  }
}

/** Withdraws the last reply, which was recorded by mistake, and restores the previous due date for replying. */
export const externalAuditorReplyWithdrawal = findings.withdrawal({
  lock: lockExternalFinding,
  async apply(tx, row, {reason}: ReasonOnlyInput) {
    const reply = findLastReplyToExternalAuditor(await listRepliesToExternalAuditor(tx.db, [row.id]))
    if (!reply) throw conflict('others.problem.noReply')
    const payload = await externalAuditorReplies.update(tx, reply, {withdrawnReason: reason})
    await findings.change(tx, row, {replyDueOn: reply.wasDueOn}, 'source-reply-withdrawn', {...payload, reason})
  },
})
