// Who may approve an exception, and whom it concerns.
import {officePower, ownDuty} from '#services/approvals'
import type {Power, Stake, Typing} from '#services/from-paper'
import {paths} from '../addresses.ts'
import {provinceUnit} from '../office-parameter.store.ts'
import {exceptionById, followUpById, resultsOf} from './follow-up.store.ts'
import {exceptionMatter, resultSubject} from './follow-up.ts'
import {officialConcerned} from './record.store.ts'

/**
 * Lists the people with an interest in an exception: the official whom the record is about, the assignee, and the
 * requester.
 */
export async function concernedByException(source: Pick<Typing, 'db' | 'modules'>, id: string) {
  const exception = await exceptionById(source.db, id)
  const followUp = exception && (await followUpById(source.db, exception.followUpId))
  if (!followUp) return []
  const official = await officialConcerned(source, followUp)
  return [
    ...(official ? [{name: `${official.firstName} ${official.surname}`, accountId: official.accountId}] : []),
    ...(followUp.assigneeName ? [{name: followUp.assigneeName, accountId: followUp.assigneeId}] : []),
    {name: exception.recordedByName, accountId: null},
  ]
}

export const exceptionStake = async (typing: Typing, id: string): Promise<Stake> => ({
  ...(await ownDuty(typing)),
  concerned: await concernedByException(typing, id),
})

/**
 * Describes who may sign an exception, and the facts to verify against the signed document. `id` is the exception's ID,
 * if it already exists.
 */
export async function exceptionPower(typing: Typing, unitId: string | null, id?: string | null): Promise<Power> {
  const {db} = typing
  const over = unitId ?? (await provinceUnit(db)) ?? null
  const power = officePower(typing, {offices: ['governor', 'deputy-governor'], unitId: over, matter: exceptionMatter})
  const exception = id && (await exceptionById(db, id))
  if (!exception) return power
  const {followUpId, ruleTitle, recordLabel, justification, evidence, untilOn: day} = exception
  const [result] = await resultsOf(db, [followUpId]).execute()
  return {
    ...power,
    ...(await exceptionStake(typing, exception.id)),
    ...(result && {about: {subject: resultSubject, subjectId: result.id, href: paths.result(result.id)}}),
    facts: [
      {label: 'resultFollowUp.exception', value: [ruleTitle, recordLabel]},
      {label: 'resultFollowUp.field.justification', value: justification},
      {label: 'resultFollowUp.field.evidence', value: evidence},
      {label: 'resultFollowUp.field.untilOn', value: {key: 'paperComparison.day', values: {day}}},
    ],
  }
}
