import test from 'ava'
import {listDistinctAudits, type OfficeAudit} from '#modules/audit/planning/coverage/coverage.ts'
import type {EngagementTable} from '#modules/audit/tables.ts'
import {serve} from '../../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../../support/example.ts'
import {setUpAuditOffice} from '../../../support/modules/audit/audit-office.ts'
import {postAndAssertAccepted, readPageJson} from '../../../support/modules/audit/audit-plans.ts'
import {auditableInput} from '../../../support/modules/audit/auditables.ts'
import {setUpAuditInFieldwork, writeFixtureInTransaction} from '../../../support/modules/audit/findings.ts'
import {signedInClient} from '../../../support/people.ts'

const list = '/audit/coverage'
const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'
const health = 'สำนักงานสาธารณสุขจังหวัดมุกดาหาร'
const land = 'สำนักงานที่ดินจังหวัดมุกดาหาร'

const findRow = ({items}: {items: {id: string}[]}, id: string) => items.find((item) => item.id === id)

test('every open office is listed, and has not been audited for three years from the third anniversary of its audit', async (t) => {
  const {auditor, id, merge} = await setUpAuditOffice(t)
  const enter = (name: string, lastAuditedOn: string) =>
    postAndAssertAccepted(t, auditor, '/audit/universe', auditableInput(id(name), {lastAuditedOn}))
  await enter(treasury, '15/1/2567')
  await enter('กลุ่มงานอำนวยการ', '16/1/2567')
  await postAndAssertAccepted(t, auditor, '/audit/universe/copies/2572')
  await merge(health, land)
  const page = await readPageJson(auditor, list)
  t.like(findRow(page, id(treasury)), {coverage: 'ไม่ได้ตรวจสามปีขึ้นไป', yearsSince: 3, recentAudits: 0})
  t.like(findRow(page, id('สำนักงานจังหวัดมุกดาหาร')), {coverage: 'ตรวจภายในสามปี', yearsSince: 2, recentAudits: 1})
  t.like(findRow(page, id(land)), {coverage: 'ยังไม่เคยตรวจ', lastAuditedOn: null, yearsSince: null})
  t.deepEqual([findRow(page, id(health)), findRow(page, id('กลุ่มงานอำนวยการ'))], [undefined, undefined])
})

test('an audit outside the plan counts once its fieldwork has ended, and consulting does not', async (t) => {
  const {deps, auditor, agency} = await setUpAuditInFieldwork(t)
  async function readAfter(change: Partial<EngagementTable>) {
    await writeFixtureInTransaction(deps, (db) => db.updateTable('engagement').set(change).execute())
    return findRow(await readPageJson(auditor, `${list}?columns=lastAuditedOn,source,underWay`), agency)
  }
  t.like(await readAfter({planItemId: null, startedOn: '2026-12-01'}), {lastAuditedOn: null, underWay: 'ใช่'})
  t.like(await readAfter({fieldworkEndedOn: '2026-12-18'}), {lastAuditedOn: '2026-12-18', source: 'งานนอกแผน'})
  t.like(await readAfter({kind: 'consulting'}), {lastAuditedOn: null})
})

test('each agency of a round counts as audited on the last day of its own visit', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const chief = await signedInClient(deps, await serve(t, deps), 'chief-auditor')
  const visits = await deps.db
    .selectFrom('engagementAgency')
    .select(['agencyId', 'toDay'])
    .where('position', '>', 0)
    .where('toDay', '<', deps.clock.today())
    .where('withdrawnOn', 'is', null)
    .execute()
  const page = (await chief.getJson(list)).json()
  t.true(visits.length > 1)
  for (const {agencyId, toDay} of visits) t.like(findRow(page, agencyId), {lastAuditedOn: toDay})
})

test('a date in the universe or imported findings count as an audit unless that audit is known already', (t) => {
  const record = (source: OfficeAudit['source'], day: string): OfficeAudit => ({
    officeId: 'a',
    source,
    day,
    engagementId: source === 'planned' ? 'e' : null,
  })
  const audits = listDistinctAudits([
    record('planned', '2026-03-01'),
    record('universe', '2026-03-01'),
    record('universe', '2025-01-10'),
    record('findings', '2025-03-01'),
    record('findings', '2024-02-01'),
    record('findings', '2024-02-20'),
  ])
  t.deepEqual(audits, [
    record('planned', '2026-03-01'),
    record('universe', '2025-01-10'),
    record('findings', '2024-02-01'),
  ])
})
