// Seeds the example province's PMQA (public management quality) self-assessments. Last year's assessment is scored from
// a confirmed checklist and closed. This year's is a copy that has no score yet.

import type {Deps, Tx} from '#core'
import {dutySubject} from '#modules/duties'
import {addDutyEvidence} from '#modules/duties/evidence/evidence.actions.ts'
import {setChecklistSource} from '#modules/duties/list/list.actions.ts'
import {planPmqaImprovement, savePmqaAnswer} from '#modules/duties/pmqa/answer.actions.ts'
import {
  assignPmqaCategories,
  recordPmqaAssessorResult,
  recordPmqaSubmission,
  savePmqaProfile,
  submitPmqaReview,
} from '#modules/duties/pmqa/assessment.actions.ts'
import {loadPmqaYearById} from '#modules/duties/pmqa/pmqa.store.ts'
import {closeDutyYear, openDutyYear} from '#modules/duties/year/year.actions.ts'
import {findUnitByName} from '#modules/personnel'
import {loadActorByUsername} from '#services/accounts'
import {findOpenDecision, signApprovalRequest} from '#services/approvals'
import {addDays, fiscalYearOf, fiscalYearStart} from '#thai'
import {capDateAtToday} from '../acting.ts'
import {pmqaText as text} from './texts/index.ts'
import {createDatedAccountActionRunner} from './years.ts'

/**
 * Fills in demo answers for the first `maxItems` items of the PMQA self-assessment. `met(index)` says how many of that
 * item's criteria to mark as met.
 */
async function answerItems(tx: Tx, deps: Deps, id: string, maxItems: number, met: (at: number) => number) {
  for (const [at, {item, checks, answer}] of (await loadPmqaYearById(tx.db, id)).asked.slice(0, maxItems).entries()) {
    const link = {
      form: 'link',
      title: text.answer.evidence(item),
      url: `https://www.example.org/pmqa/${item.code}`,
    } as const
    const by = await addDutyEvidence(tx, deps, item.id, link)
    await savePmqaAnswer(tx, deps, item.id, {
      approach: text.answer.approach(item),
      deployment: text.answer.deployment,
      outcome: text.answer.outcome,
      ties: ['mission', 'challenges'],
      claims: checks
        .flat()
        .slice(0, met(at))
        .map(({point}) => ({point, field: '', by})),
      done: true,
      version: answer?.version ?? 0,
    })
  }
}

export async function seedPmqaAssessments(all: Deps): Promise<void> {
  const hr = createDatedAccountActionRunner(all, 'hr-officer')
  const today = all.clock.today()
  const year = fiscalYearOf(today)
  const unitId = (await findUnitByName(all.db, 'จ.มห'))?.id ?? ''
  const day = (days: number) => capDateAtToday(all, addDays(fiscalYearStart(year), days))
  const ownerId = (await loadActorByUsername(all, 'head-of-office')).accountId ?? ''
  const last = await hr(day(-330), async (tx, deps) => {
    const id = await openDutyYear(tx, deps, {unitId, kind: 'pmqa', fiscalYear: year - 1})
    await setChecklistSource(tx, deps, id, 1, text.source)
    await savePmqaProfile(tx, id, null, text.profile)
    const owner = (number: number) => (number === 1 ? ownerId : (tx.actor.accountId ?? ''))
    await assignPmqaCategories(tx, id, new Map([1, 2, 3, 4, 5, 6, 7].map((number) => [number, owner(number)])))
    return id
  })
  await hr(day(-1), async (tx, deps) => {
    await answerItems(tx, deps, last, 30, (at) => [3, 2, 4, 3, 1][at % 5] ?? 0)
    const {asked} = await loadPmqaYearById(tx.db, last)
    const gap = {opportunity: text.gap.opportunity, action: text.gap.action}
    await planPmqaImprovement(tx, asked[4]?.item.id ?? '', {
      ...gap,
      ownerId,
      dueOn: addDays(fiscalYearStart(year), 240),
    })
    await submitPmqaReview(tx, deps, last, null, {note: null})
  })
  for (const [account, outcome] of [
    ['head-of-office', 'agree'],
    ['governor', 'approve'],
  ] as const)
    await createDatedAccountActionRunner(all, account)(day(7), async (tx, deps) => {
      const approvalRequest = await findOpenDecision(tx.db, dutySubject, last)
      if (approvalRequest)
        await signApprovalRequest(tx, deps, approvalRequest.id, {
          outcome,
          words: null,
          returnTo: null,
          version: approvalRequest.version,
        })
    })
  const now = await hr(day(40), async (tx, deps) => {
    await recordPmqaSubmission(tx, last, null, day(19))
    const assessorNote = text.assessorNote
    await recordPmqaAssessorResult(tx, last, null, {
      assessedOn: tx.today,
      assessorNote,
      scores: {'1.1': 30_000, '1.3': 35_000},
    })
    const id = await openDutyYear(tx, deps, {unitId, kind: 'pmqa', fiscalYear: year, copy: true})
    await savePmqaProfile(tx, id, null, text.profile)
    await closeDutyYear(tx, deps, last)
    return id
  })
  await hr(day(98), (tx, deps) => answerItems(tx, deps, now, 6, (at) => 2 + (at % 4)))
}
