// Determines who may approve an exception to a compliance rule, and who has a personal interest in that exception.
import {assessDutyWaiverConflictOfInterest} from '#services/approvals'
import {
  buildSigningPolicyForOffices,
  type DocumentInterestedParties,
  type SignerCheckContext,
  type SigningPolicy,
} from '#services/signatures'
import {compliancePaths} from '../addresses.ts'
import {findRootUnitId} from '../office-parameter.store.ts'
import {exceptionById, followUpById, selectFollowUpResults} from './follow-up.store.ts'
import {resultSubject, ruleExceptionApprovalKindName} from './follow-up.ts'
import {findOfficialOfResult} from './record.store.ts'

/**
 * Lists the people with an interest in an exception: the official whom the record is about, the assignee, and the
 * requester.
 */
export async function listExceptionParties(source: Pick<SignerCheckContext, 'db' | 'modules'>, id: string) {
  const exception = await exceptionById(source.db, id)
  const followUp = exception && (await followUpById(source.db, exception.followUpId))
  if (!followUp) return []
  const official = await findOfficialOfResult(source, followUp)
  return [
    ...(official ? [{name: `${official.firstName} ${official.surname}`, accountId: official.accountId}] : []),
    ...(followUp.assigneeName ? [{name: followUp.assigneeName, accountId: followUp.assigneeId}] : []),
    {name: exception.recordedByName, accountId: null},
  ]
}

export const loadExceptionConflictsOfInterest = async (
  typing: SignerCheckContext,
  id: string,
): Promise<DocumentInterestedParties> => ({
  ...(await assessDutyWaiverConflictOfInterest(typing)),
  concerned: await listExceptionParties(typing, id),
})

/**
 * Describes who may sign an exception, and the facts to verify against the signed document. `id` is the exception's ID,
 * if it already exists.
 */
export async function loadExceptionSigningPolicy(
  typing: SignerCheckContext,
  unitId: string | null,
  id?: string | null,
): Promise<SigningPolicy> {
  const {db} = typing
  const over = unitId ?? (await findRootUnitId(db)) ?? null
  const power = buildSigningPolicyForOffices(typing, {
    offices: ['governor', 'deputy-governor'],
    unitId: over,
    matter: ruleExceptionApprovalKindName,
  })
  const exception = id && (await exceptionById(db, id))
  if (!exception) return power
  const {followUpId, ruleTitle, recordLabel, justification, evidence, untilOn: day} = exception
  const [result] = await selectFollowUpResults(db, [followUpId]).execute()
  return {
    ...power,
    ...(await loadExceptionConflictsOfInterest(typing, exception.id)),
    ...(result && {about: {subject: resultSubject, subjectId: result.id, href: compliancePaths.result(result.id)}}),
    facts: [
      {label: 'resultFollowUp.exception', value: [ruleTitle, recordLabel]},
      {label: 'resultFollowUp.field.justification', value: justification},
      {label: 'resultFollowUp.field.evidence', value: evidence},
      {label: 'resultFollowUp.field.untilOn', value: {key: 'paperComparison.day', values: {day}}},
    ],
  }
}
