// Ethics in the example province.

import type {Deps} from '#core'
import {type DutyTable, dutySubject} from '#modules/duties/duty.ts'
import {yearlyEthicsDocuments} from '#modules/duties/ethics/document.actions.ts'
import {
  addEthicsActivity,
  answerEthicsQuestion,
  askEthicsQuestion,
  recordEthicsReportSent,
  setEthicsResponsiblePerson,
} from '#modules/duties/ethics/ethics.actions.ts'
import {conductBreaches} from '#modules/duties/ethics/ethics.store.ts'
import {type EthicsDocumentKind, ethicsStandardsInForce} from '#modules/duties/ethics/ethics.ts'
import {planEthicsActivity} from '#modules/duties/ethics/plan.actions.ts'
import {loadActorByUsername} from '#services/accounts'
import {findOpenDecision, proposeYearlyDocument, signApprovalRequest} from '#services/approvals'
import {addDays, type Day, fiscalYearEnd, fiscalYearStart} from '#thai'
import {isTodayOrEarlier} from '../acting.ts'
import {ethicsText as text} from './texts/index.ts'
import {createDatedAccountActionRunner, seedDutyYears} from './years.ts'

const activities = [
  [69, 'clean-thailand', text.activities.antiCorruptionDay, 420, 650],
  [160, 'training', text.activities.training, 48, 0],
  [250, 'activity', text.activities.awards, 180, 30],
] as const

async function approveDocument(all: Deps, dutyId: string, kind: EthicsDocumentKind, day: Day): Promise<void> {
  await createDatedAccountActionRunner(all, 'hr-officer')(day, (tx, deps) =>
    proposeYearlyDocument(tx, deps, yearlyEthicsDocuments[kind], dutyId, {route: 'governor', note: null}),
  )
  await createDatedAccountActionRunner(all, 'governor')(day, async (tx, deps) => {
    const request = await findOpenDecision(tx.db, dutySubject, dutyId)
    if (request)
      await signApprovalRequest(tx, deps, request.id, {
        outcome: 'approve',
        words: null,
        returnTo: null,
        version: request.version,
      })
  })
}

export async function seedEthicsRecords(all: Deps): Promise<void> {
  const hr = createDatedAccountActionRunner(all, 'hr-officer')
  const official = createDatedAccountActionRunner(all, 'official')
  const today = all.clock.today()
  const {officialId} = await loadActorByUsername(all, 'unit-contact')
  await seedDutyYears(all, 'ethics', 'hr-officer', async ({id, unitId, fiscalYear}: DutyTable) => {
    const start = fiscalYearStart(fiscalYear)
    const sentOn = addDays(fiscalYearEnd(fiscalYear), 22)
    const over = fiscalYearEnd(fiscalYear) < today
    const question = await official(over ? addDays(start, 80) : addDays(today, -2), (tx) =>
      askEthicsQuestion(tx, unitId, over ? text.questions.officialCar : text.questions.speaker),
    )
    await hr(over ? addDays(start, 83) : today, async (tx) => {
      const named = {
        responsible: text.responsible,
        namedBy: null,
        namedOn: null,
        remarks: over ? text.remarks : null,
      }
      await setEthicsResponsiblePerson(tx, id, 1, named)
      for (const [day, kind, title, staff, citizens] of activities) {
        const heldOn = addDays(start, day)
        const plannedId = await planEthicsActivity(tx, id, {
          kind,
          title,
          plannedOn: heldOn,
          target: text.activities.target,
        })
        if (heldOn < today)
          await addEthicsActivity(tx, id, {kind, title, staff, citizens, heldOn, plannedId, words: null})
      }
      if (!over) return
      const forAll = text.advice.forAll
      await answerEthicsQuestion(tx, question, 1, {answer: text.advice.answer(forAll), forAll})
      await conductBreaches.add(tx, 'edit', {
        ...{unitId, officialId: officialId ?? '', measure: 'warning', orderedOn: tx.today},
        standard: ethicsStandardsInForce(tx.today).standards[6] ?? '',
        what: text.breach.what,
        orderedBy: text.breach.orderedBy,
      })
    })
    if (over) await approveDocument(all, id, 'plan', addDays(start, 83))
    if (!isTodayOrEarlier(all, sentOn)) return
    await approveDocument(all, id, 'report', sentOn)
    await hr(sentOn, (tx, deps) => recordEthicsReportSent(tx, deps, id, {sentOn, letter: 'มห 0017.5/4120'}))
  })
}
