import test, {type ExecutionContext} from 'ava'
import type {Role} from '#core'
import {runComplianceCheck} from '#modules/compliance'
import {setUpAuditOffice, type TestPersonWithClient} from '../../support/modules/audit/audit-office.ts'
import {postAndAssertAccepted, readPageJson} from '../../support/modules/audit/audit-plans.ts'
import {externalFindingInput} from '../../support/modules/audit/external-findings.ts'
import {readListedResults, type ShownResult} from '../../support/modules/compliance/results.ts'
import {
  type AuditUnitIds,
  insertTestEngagement,
  insertTestFinding,
} from '../../support/modules/compliance/rule-subjects.ts'

const itemsOf = (who: TestPersonWithClient) => readListedResults(who.client)

/** Sets up an unplanned engagement with one issued finding that has no response, and one draft finding. */
async function audited(t: ExecutionContext) {
  const office = await setUpAuditOffice(t)
  const {deps, id, unit} = office
  const agencyId = id('สำนักงานคลังจังหวัดมุกดาหาร')
  const place: AuditUnitIds = {unitId: unit, provinceId: id('จังหวัดมุกดาหาร'), agencyId}
  const engagement = await insertTestEngagement(deps, place, {programmeApprovedOn: null})
  const issued = await insertTestFinding(deps, place, {engagementId: engagement, cause: null})
  const draft = await insertTestFinding(deps, place, {
    ...{engagementId: engagement, state: 'draft', issuedOn: null, seriousNotedOn: '2027-01-04'},
  })
  await runComplianceCheck(deps, {full: true})
  return {...office, agencyId, engagement, issued, draft}
}

const records = (items: readonly ShownResult[]) => new Set(items.map(({record}) => record.id))

test('the audit unit and the governor see the compliance results of engagements and issued findings', async (t) => {
  const {chief, auditor, governor, engagement, issued, draft} = await audited(t)
  for (const who of [chief, auditor, governor]) {
    const items = await itemsOf(who)
    const of = (rule: string) => items.filter((item) => item.rule.id.endsWith(`/${rule}`))
    t.true(records(items).has(engagement))
    t.true(records(items).has(issued))
    t.false(records(items).has(draft), 'nothing is said of what is not issued')
    t.deepEqual(
      of('engagement-in-approved-plan').map(({outcome}) => outcome),
      ['breached'],
    )
    t.deepEqual(
      of('work-programme-approved-first').map(({outcome}) => outcome),
      ['breached'],
    )
    const [serious] = of('serious-finding-reported-at-once')
    t.is(serious?.outcome, 'breached')
    t.regex(serious?.sentence ?? '', /ยังไม่ได้รายงาน ทั้งที่พ้นกำหนด 5 มกราคม พ\.ศ\. 2570/)
    const [parts] = of('finding-five-parts')
    t.regex(parts?.sentence ?? '', /ยังไม่ได้บันทึก: การระบุสาเหตุ/)
    t.is(of('finding-responded')[0]?.outcome, 'breached')
    t.is(of('finding-followed-up')[0]?.outcome, 'due')
    t.is(of('agreed-action-on-time')[0]?.outcome, 'due')
  }
})

test('a finding from an external audit body is subject to the follow-up rule, but not to the rules on required content and response time', async (t) => {
  const {deps, id, auditor, chief} = await setUpAuditOffice(t)
  await postAndAssertAccepted(t, auditor, '/audit/findings/others', externalFindingInput(id('สำนักงานคลังจังหวัดมุกดาหาร')))
  await runComplianceCheck(deps, {full: true})
  const ofFinding = (await itemsOf(chief)).filter(({record}) => record.label.includes('ตรวจรับงาน'))
  const of = (rule: string) => ofFinding.find((item) => item.rule.id.endsWith(`/${rule}`))
  for (const rule of ['finding-five-parts', 'finding-responded']) {
    t.is(of(rule)?.outcome, 'not-applicable')
    t.regex(of(rule)?.sentence ?? '', /เป็นข้อตรวจพบของหน่วยงานอื่น/)
  }
  const followUps = ofFinding.filter(({rule}) => rule.id.endsWith('/finding-followed-up'))
  t.deepEqual(followUps.map(({outcome}) => outcome).sort(), ['breached', 'due'])
  t.is(of('finding-responded')?.record.label, 'ข้อตรวจพบของหน่วยงานอื่น ตรวจรับงานไม่ครบตามสัญญา')
})

test('an auditee sees no compliance results about the engagement or its findings', async (t) => {
  const {staff, id, agencyId, engagement, issued, draft} = await audited(t)
  const roles: Role[] = ['unit-head', 'auditee-contact', 'head-of-office', 'front-office', 'deputy-governor', 'hr-head']
  for (const role of roles)
    for (const unitId of [agencyId, id('จังหวัดมุกดาหาร')]) {
      const who = await staff(role, role, {unitId})
      const list = await who.client.getJson('/compliance/results')
      const found = list.status === 200 ? records(await itemsOf(who)) : new Set<string>()
      for (const each of [engagement, issued, draft]) t.false(found.has(each), `${role} ${list.status}`)
    }
})

test('a rule violation that can no longer be fixed because the audit report was submitted is shown on the engagement’s page without a correction link', async (t) => {
  const {deps, chief, governor, engagement} = await audited(t)
  await deps.db
    .updateTable('engagement')
    .set({state: 'final-report', reportSubmittedOn: '2027-01-10', scope: null})
    .where('id', '=', engagement)
    .execute()
  await runComplianceCheck(deps, {full: true})
  const page = `/audit/engagements/${engagement}`
  const linesOf = async (who: TestPersonWithClient) => (await readPageJson(who, page)).panels[0].model.lines
  const [line] = (await linesOf(chief)).filter(({rule}: {rule: {id: string}}) =>
    rule.id.endsWith('/final-communication-complete'),
  )
  t.is(line.outcome, 'breached')
  t.is(line.mend, null)
  t.regex((await readPageJson(chief, line.href)).ask, /ไม่สามารถดำเนินการในระบบเพื่อเปลี่ยนผลการตรวจได้/)
  const [seen] = (await linesOf(governor)).filter(({outcome}: {outcome: string}) => outcome === 'breached')
  t.is(seen.mend, null, 'the governor reads, and does not mend')
})
