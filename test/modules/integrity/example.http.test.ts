import test from 'ava'
import {serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'

test('the example province has twelve dockets, each in its expected status and readable by the users that the guide names', async (t) => {
  t.timeout(120_000)
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const as = (account: string) => signedInClient(deps, nobody, account)
  const head = await as('hr-head')
  const chief = await as('head-of-office')
  const next: Record<string, string> = {}
  const address: Record<string, string> = {}
  const ofCentre = deps.db.selectFrom('handover').select('docketId')
  const dockets = deps.db.selectFrom('docket').selectAll().where('id', 'not in', ofCentre)
  for (const {id, state, desk} of await dockets.execute()) {
    address[state] = `/integrity/dockets/${id}`
    const page = (await (desk === 'hr-head' ? head : chief).getJson(`/integrity/dockets/${id}`)).json()
    next[state] = page.next.map(({kind}: {kind: string}) => kind).join()
  }
  t.deepEqual(next, {
    received: 'screened',
    screening: '',
    'handed-over': 'hand-over-received',
    grieved: 'grievance-decided',
    investigating: 'fact-finding-reported',
    'no-grounds': 'reported-up',
    charged: 'heard',
    inquiry: 'meeting',
    report: 'sent-to-committee',
    'before-committee': '',
    'reported-up': 'superior-answered',
    final: '',
  })
  t.is((await head.get(address.received ?? '')).status, 404)
  t.is((await (await as('unit-contact')).get(address.inquiry ?? '')).status, 200)
  t.regex((await (await as('official')).get('/integrity/own')).text, /บันทึกแจ้งข้อกล่าวหา/)
  t.regex((await (await as('governor')).get('/decisions')).text, /การรับเรื่องร้องเรียนไว้ดำเนินการ/)
  t.is((await nobody.get('/report')).status, 200)

  const item = deps.db.selectFrom('agendaItem').select('id').where('sourceSubject', '=', 'DocketStep')
  const {id} = await item.orderBy('id', 'desc').executeTakeFirstOrThrow()
  t.is((await (await as('member')).get(`/integrity/items/${id}`)).status, 200)

  const broken = await deps.db
    .selectFrom('ruleResult')
    .select('ruleId')
    .where('subject', 'in', ['complaint', 'grievance', 'disciplinary-case', 'penalty-order', 'appeal'])
    .where('outcome', 'in', ['breached', 'undecided'])
    .execute()
  t.deepEqual(broken, [{ruleId: 'civil-service/fact-finding-time'}], 'only what the story means to be late')

  const {steps} = (await head.getJson(address.final ?? '')).json()
  const paper = async (kind: string) =>
    (await head.get(steps.find((it: {kind: string}) => it.kind === kind).paper)).text
  t.regex(await paper('penalty-ordered'), /มติ อ\.ก\.พ\.จังหวัด ครั้งที่ 1\/2568 /)
  t.regex(await paper('penalty-cancelled'), /คำวินิจฉัยของ ก\.พ\.ค\. เรื่องแดงที่ .*ให้กลับเข้ารับราชการใน.* ตั้งแต่วันที่ 22 ธันวาคม/s)
})
