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
import {actingOn, exampleYears} from './years.ts'

const activities = [
  [69, 'clean-thailand', 'วันต่อต้านคอร์รัปชันสากล จังหวัดมุกดาหาร', 420, 650],
  [160, 'training', 'อบรมมาตรฐานทางจริยธรรมสำหรับข้าราชการบรรจุใหม่', 48, 0],
  [250, 'activity', 'ประกาศเกียรติคุณข้าราชการต้นแบบด้านคุณธรรม', 180, 30],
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
      ask(
        tx,
        unitId,
        over ? 'ใช้รถราชการแวะรับบุตรระหว่างทางกลับสำนักงานได้หรือไม่' : 'รับเชิญเป็นวิทยากรให้บริษัทที่เป็นคู่สัญญาของสำนักงานได้หรือไม่',
      ),
    )
    await hr(over ? addDays(start, 83) : today, async (tx) => {
      const named = {
        responsible: 'กลุ่มงานบริหารทรัพยากรบุคคล สำนักงานจังหวัดมุกดาหาร',
        namedBy: null,
        namedOn: null,
        remarks: over ? 'เจ้าหน้าที่ในอำเภอห่างไกลเข้าร่วมอบรมได้น้อย ควรจัดอบรมทางออนไลน์เพิ่มเติม' : null,
      }
      await nameResponsible(tx, id, 1, named)
      for (const [day, kind, title, staff, citizens] of activities) {
        const heldOn = addDays(start, day)
        const plannedId = await planActivity(tx, id, {
          kind,
          title,
          plannedOn: heldOn,
          target: 'เจ้าหน้าที่ของส่วนราชการประจำจังหวัด',
        })
        if (heldOn < today) await addActivity(tx, id, {kind, title, staff, citizens, heldOn, plannedId, words: null})
      }
      if (!over) return
      const forAll = 'รถราชการใช้เพื่องานราชการเท่านั้น แม้ธุระส่วนตัวจะอยู่ในเส้นทางเดียวกัน'
      await advise(tx, question, 1, {answer: `ไม่ควร ${forAll}`, forAll})
      await breaches.add(tx, 'edit', {
        ...{unitId, officialId: officialId ?? '', measure: 'warning', orderedOn: tx.today},
        standard: standardsOn(tx.today).standards[6] ?? '',
        what: 'ใช้ถ้อยคำไม่สุภาพกับผู้มาติดต่อ',
        orderedBy: 'คลังจังหวัดมุกดาหาร',
      })
    })
    if (over) await approveDocument(all, id, 'plan', addDays(start, 83))
    if (!hasCome(all, sentOn)) return
    await approveDocument(all, id, 'report', sentOn)
    await hr(sentOn, (tx, deps) => sendReport(tx, deps, id, {sentOn, letter: 'มห 0017.5/4120'}))
  })
}
