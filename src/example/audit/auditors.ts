// The example audit unit's own records: its independence is confirmed, and one auditor has a duty she may not have.

import type {Deps, Tx} from '#core'
import {auditUnits} from '#modules/audit'
import {agencies} from '#modules/audit/agencies.ts'
import {
  acknowledgeEthics,
  confirmIndependence,
  recordDuty,
  recordTraining,
} from '#modules/audit/planning/auditor/auditor.actions.ts'
import {recordLeave} from '#modules/audit/planning/schedule/leave.actions.ts'
import {actorNamed} from '#services/accounts'
import {addDays, addMonths, fiscalYearOf, fiscalYearStart} from '#thai'
import {actingOn} from '../acting.ts'
import {agencies as audited} from './audited-agencies.ts'

export async function auditors(deps: Deps): Promise<void> {
  const today = deps.clock.today()
  const act = actingOn(deps, today)
  const as = (account: string, deed: (tx: Tx, self: string) => Promise<void>) =>
    act(account, (tx, _deps, self) => deed(tx, self))
  const ids = new Map<string, string>()
  for (const account of ['chief-auditor', 'auditor', 'auditor-2'])
    ids.set(account, (await actorNamed(deps, account)).officialId ?? '')
  const heldOn = addDays(fiscalYearStart(fiscalYearOf(today)), 45)
  const past = heldOn < today ? heldOn : today
  const lastYear = addDays(fiscalYearStart(fiscalYearOf(today) - 1), 120)
  await as('chief-auditor', async (tx, self) => {
    const office = (await agencies(tx.db, tx.ability)).find(({name}) => name === audited.office)?.id ?? null
    for (const unit of await auditUnits(tx.db)) await confirmIndependence(tx, unit.id, {limits: null})
    await acknowledgeEthics(tx, self)
    await recordTraining(tx, self, {topic: 'การประเมินความเสี่ยงเพื่อวางแผนการตรวจสอบ', heldOn: past, hours: 42})
    await recordTraining(tx, self, {topic: 'การบริหารงานตรวจสอบภายในภาครัฐ', heldOn: lastYear, hours: 24})
    await recordDuty(tx, ids.get('auditor-2') ?? '', {
      kind: 'procurement',
      what: 'เจ้าหน้าที่พัสดุของสำนักงานจังหวัด',
      agencyId: office,
      fromDay: addMonths(today, -3),
      toDay: null,
    })
    await recordDuty(tx, ids.get('auditor') ?? '', {
      kind: 'committee',
      what: 'กรรมการตรวจรับพัสดุ โครงการปรับปรุงอาคารศาลากลางจังหวัด',
      agencyId: office,
      fromDay: addMonths(today, -8),
      toDay: addMonths(today, -5),
    })
  })
  await as('auditor', async (tx, self) => {
    await acknowledgeEthics(tx, self)
    await recordTraining(tx, self, {topic: 'การตรวจสอบการจัดซื้อจัดจ้างภาครัฐ', heldOn: past, hours: 18})
    await recordTraining(tx, self, {topic: 'การเขียนรายงานผลการตรวจสอบ', heldOn: lastYear, hours: 30})
  })
  const april = addDays(fiscalYearStart(fiscalYearOf(today)), 187)
  const away = [
    {account: 'auditor', kind: 'vacation', from: 0, to: 2, note: null},
    {account: 'auditor-2', kind: 'training', from: -14, to: -10, note: 'อบรมการตรวจสอบระบบสารสนเทศ'},
    {account: 'chief-auditor', kind: 'vacation', from: 22, to: 26, note: null},
  ] as const
  for (const {account, kind, from, to, note} of away)
    await as(account, (tx, officialId) =>
      recordLeave(tx, {officialId, kind, fromDay: addDays(april, from), toDay: addDays(april, to), note}),
    )
  await as('auditor-2', async (tx, self) => {
    await recordTraining(tx, self, {topic: 'การตรวจสอบระบบสารสนเทศเบื้องต้น', heldOn: lastYear, hours: 12})
  })
}
