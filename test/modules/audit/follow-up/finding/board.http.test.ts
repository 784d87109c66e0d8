import test, {type ExecutionContext} from 'ava'
import type {FindingTable} from '#modules/audit/tables.ts'
import {idFromPath, postAndAssertAccepted, readPageJson} from '../../../../support/modules/audit/audit-plans.ts'
import {externalFindingInput} from '../../../../support/modules/audit/external-findings.ts'
import {writeFixtureInTransaction} from '../../../../support/modules/audit/findings.ts'
import {setUpAuditedAgency} from '../../../../support/modules/audit/follow-up.ts'
import {readAllRows} from '../../../../support/pages/list-rows.ts'

const list = '/audit/findings'

async function setUpFindings(t: ExecutionContext) {
  const office = await setUpAuditedAgency(t)
  const {deps, auditor, agency} = office
  return {
    ...office,
    async register(input: Record<string, string>, stored: Partial<FindingTable> = {}) {
      const id = idFromPath(
        await postAndAssertAccepted(t, auditor, `${list}/others`, externalFindingInput(agency, input)),
      )
      await writeFixtureInTransaction(deps, (db) =>
        db
          .updateTable('finding')
          .set({id, ...stored})
          .where('id', '=', id)
          .execute(),
      )
      return id
    },
  }
}

test('a finding is repeated if it cites an earlier one, or has the title of an earlier one that was not withdrawn', async (t) => {
  const {auditor, register} = await setUpFindings(t)
  await register({title: 'เงินยืม ค้าง', sourceLetter: '1', issuedOn: '1/10/2569'})
  await register({title: 'พัสดุขาด', sourceLetter: '2', issuedOn: '1/10/2569'}, {state: 'withdrawn'})
  const sameTitle = await register({title: 'เงินยืมค้าง', sourceLetter: '3'})
  await register({title: 'พัสดุขาด', sourceLetter: '4'})
  const cited = await register({title: 'ลูกหนี้เกินกำหนด', sourceLetter: '5'}, {repeatOf: 'เงินยืม ค้าง (หนังสือที่ 1)'})
  t.deepEqual(await readAllRows(auditor.client, `${list}?is.repeat=sameTitle`), [sameTitle])
  t.like((await readPageJson(auditor, `${list}?is.repeat=cited&columns=repeatOf`)).items, [
    {id: cited, repeatOf: 'เงินยืม ค้าง (หนังสือที่ 1)'},
  ])
  t.is((await readAllRows(auditor.client, `${list}?is.repeat=no`)).length, 2)
})

test('filtering or counting by the date of closing includes the closed findings, and says so', async (t) => {
  const {auditor, register} = await setUpFindings(t)
  const closed = await register({}, {state: 'closed', closedOn: '2027-01-04'})
  t.like(await readPageJson(auditor, `${list}?in.closedOn=thisQuarter`), {
    items: [{id: closed}],
    chips: [{label: 'สถานะ · ทั้งหมด รวมที่ยุติแล้ว'}],
  })
  t.is((await readPageJson(auditor, `${list}?countBy=closedOn:quarter`)).summary.total.count, 1)
})
