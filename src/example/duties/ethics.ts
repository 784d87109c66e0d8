// Ethics in the example province.

import type {Deps} from '#core'
import {type DutyTable, dutySubject} from '#modules/duties/duty.ts'
import {proposeDocument} from '#modules/duties/ethics/document.actions.ts'
import {addActivity, advise, ask, nameResponsible, sendReport} from '#modules/duties/ethics/ethics.actions.ts'
import {breaches} from '#modules/duties/ethics/ethics.store.ts'
import {type DocumentKind, standardsOn} from '#modules/duties/ethics/ethics.ts'
import {planActivity} from '#modules/duties/ethics/plan.actions.ts'
import {actorNamed} from '#services/accounts'
import {openDecision, sign} from '#services/approvals'
import {addDays, type Day, fiscalYearEnd, fiscalYearStart} from '#thai'
import {hasCome} from '../acting.ts'
import {ethicsText as text} from './texts/index.ts'
import {actingOn, exampleYears} from './years.ts'

const activities = [
  [69, 'clean-thailand', text.activities.antiCorruptionDay, 420, 650],
  [160, 'training', text.activities.training, 48, 0],
  [250, 'activity', text.activities.awards, 180, 30],
] as const

async function approveDocument(all: Deps, dutyId: string, kind: DocumentKind, day: Day): Promise<void> {
  await actingOn(all, 'hr-officer')(day, (tx, deps) =>
    proposeDocument(tx, deps, dutyId, kind, {route: 'governor', note: null}),
  )
  await actingOn(all, 'governor')(day, async (tx, deps) => {
    const request = await openDecision(tx.db, dutySubject, dutyId)
    if (request)
      await sign(tx, deps, request.id, {outcome: 'approve', words: null, returnTo: null, version: request.version})
  })
}

export async function ethicsDemo(all: Deps): Promise<void> {
  const hr = actingOn(all, 'hr-officer')
  const official = actingOn(all, 'official')
  const today = all.clock.today()
  const {officialId} = await actorNamed(all, 'unit-contact')
  await exampleYears(all, 'ethics', 'hr-officer', async ({id, unitId, fiscalYear}: DutyTable) => {
    const start = fiscalYearStart(fiscalYear)
    const sentOn = addDays(fiscalYearEnd(fiscalYear), 22)
    const over = fiscalYearEnd(fiscalYear) < today
    const question = await official(over ? addDays(start, 80) : addDays(today, -2), (tx) =>
      ask(tx, unitId, over ? text.questions.officialCar : text.questions.speaker),
    )
    await hr(over ? addDays(start, 83) : today, async (tx) => {
      const named = {
        responsible: text.responsible,
        namedBy: null,
        namedOn: null,
        remarks: over ? text.remarks : null,
      }
      await nameResponsible(tx, id, 1, named)
      for (const [day, kind, title, staff, citizens] of activities) {
        const heldOn = addDays(start, day)
        const plannedId = await planActivity(tx, id, {
          kind,
          title,
          plannedOn: heldOn,
          target: text.activities.target,
        })
        if (heldOn < today) await addActivity(tx, id, {kind, title, staff, citizens, heldOn, plannedId, words: null})
      }
      if (!over) return
      const forAll = text.advice.forAll
      await advise(tx, question, 1, {answer: text.advice.answer(forAll), forAll})
      await breaches.add(tx, 'edit', {
        ...{unitId, officialId: officialId ?? '', measure: 'warning', orderedOn: tx.today},
        standard: standardsOn(tx.today).standards[6] ?? '',
        what: text.breach.what,
        orderedBy: text.breach.orderedBy,
      })
    })
    if (over) await approveDocument(all, id, 'plan', addDays(start, 83))
    if (!hasCome(all, sentOn)) return
    await approveDocument(all, id, 'report', sentOn)
    await hr(sentOn, (tx, deps) => sendReport(tx, deps, id, {sentOn, letter: 'มห 0017.5/4120'}))
  })
}
