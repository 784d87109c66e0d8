// Seeding steps in which the example's auditors react to an agency's response: they reply, amend the finding or
// withdraw it.

import type {Tx} from '#core'
import {attachAgencyFilesAsEvidence} from '#modules/audit/fieldwork/paper/evidence.actions.ts'
import {listAgencySentFiles} from '#modules/audit/fieldwork/paper/evidence.store.ts'
import {replyToAgencyResponse} from '#modules/audit/follow-up/finding/answer/answer.actions.ts'
import {
  issueFindingEdition,
  proposeFindingAmendment,
  proposeFindingWithdrawal,
} from '#modules/audit/follow-up/finding/edition/edition.actions.ts'
import type {FindingAmendmentInput} from '#modules/audit/follow-up/finding/edition/edition.fields.ts'
import {pickFindingWording} from '#modules/audit/follow-up/finding/edition/edition.ts'
import {findings} from '#modules/audit/follow-up/finding/finding.store.ts'
import {listFindingResponses} from '#modules/audit/follow-up/finding/follow-up/follow-up.store.ts'
import {reassessControls} from './engagement-matrix.ts'
import {type EngagementScenario, incrementLetterNumber, lockScenarioEngagement} from './engagement-scenario.ts'
import {workText} from './texts/engagements.ts'

const usualReply = workText.usualReply

/** Adds the step in which the auditor replies to the agency's response to a finding, unless the agency agreed. */
export function addAuditorReplyStep({story, ids, put}: EngagementScenario, at: number, day: number): void {
  const {stance, reply = usualReply} = story.findings[at]?.answer ?? {}
  if (stance === 'agree') return
  put(day, 'auditor', async (tx) => {
    const id = ids.findings[at] ?? ''
    const answer = (await listFindingResponses(tx.db, id)).at(-1)
    await replyToAgencyResponse(tx, id, {reply, answer: answer?.id ?? '', version: answer?.version ?? 0})
  })
}

/**
 * Adds the steps in which the auditor proposes to amend or withdraw a finding, and the head of the unit issues the
 * change on the next day.
 */
export function addFindingRevisionSteps(scenario: EngagementScenario, at: number, day: number): void {
  const {story, ids, put, letter} = scenario
  const revision = story.findings[at]?.revised
  if (!revision) return
  const {reason, found} = revision
  let edition = ''
  put(day, 'auditor', async (tx) => {
    const row = await findings.locked(tx, ids.findings[at] ?? '', null)
    const input = {reason, version: row.version}
    const amendment = {
      ...pickFindingWording(row),
      ...input,
      conditionFound: found,
      answerDays: 15,
    } as FindingAmendmentInput
    edition = await (found
      ? proposeFindingAmendment(tx, row.id, amendment)
      : proposeFindingWithdrawal(tx, row.id, input))
  })
  put(day + 1, 'chief-auditor', (tx, deps) =>
    issueFindingEdition(tx, deps, edition, {letter: incrementLetterNumber(letter, 14 + at), version: 1}),
  )
  if (!found) put(day + 1, 'auditor', (tx) => reassessControls(tx, scenario))
}

/** Attaches a file that the agency has delivered, if there is one, as evidence to a working paper. */
export async function attachDeliveredEvidence(tx: Tx, scenario: EngagementScenario, paperId: string): Promise<void> {
  const engagement = await lockScenarioEngagement(tx, scenario)
  const [file] = await listAgencySentFiles(tx.db, engagement, {most: 1})
  if (file?.engagementId === engagement.id) await attachAgencyFilesAsEvidence(tx, engagement.id, paperId, [file.id])
}
