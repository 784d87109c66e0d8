import test from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {listDisposableRecordTypes, retentionKinds} from '#modules/privacy/retention/retention.ts'
import {runJobs} from '#services/jobs'
import {verifyTrail} from '#services/seals'
import {serve} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {createRecordDisposalActions} from '../../support/modules/privacy/disposals.ts'
import {signedInClient} from '../../support/people.ts'

onceOf(test)(
  'records of every type can be destroyed one type after another, and affected statistics warn that destroyed records are missing',
  async (t) => {
    t.timeout(240_000)
    const deps = await createSeededTestDeps(t, exampleProvince)
    const {db} = deps
    const nobody = await serve(t, deps)
    const as = (account = '') => signedInClient(deps, nobody, account)
    const chief = await as('head-of-office')
    const governor = await as('governor')
    const {listed} = createRecordDisposalActions(t, deps, {chief, governor})
    const outcomes = async () =>
      (await db.selectFrom('ruleResult').select(['ruleId', 'subjectId', 'outcome']).execute()).map((row) =>
        Object.values(row).join(' '),
      )
    await db.updateTable('interest').set({givenUpOn: '2027-01-15'}).execute()
    Object.assign(deps.clock, {today: () => '2038-01-16'})
    await runJobs(deps)
    await runComplianceCheck(deps, {full: true})
    const before = new Set(await outcomes())

    for (const {kind, lister, direct} of retentionKinds.filter((each) =>
      listDisposableRecordTypes(deps).includes(each.kind),
    )) {
      const list = await listed(await as(lister), kind)
      if (direct) t.is(await list.sign(governor, {outcome: 'approve'}), 200)
      else await list.approve()
      t.deepEqual(new Set(await list.destroy()), new Set(['destroyed']), kind)
    }
    await runComplianceCheck(deps, {full: true})
    t.deepEqual(
      (await outcomes()).filter((each) => !before.has(each)),
      [],
    )
    t.deepEqual(await db.selectFrom('job').select('kind').where('state', '=', 'failed').execute(), [])
    t.deepEqual((await verifyTrail(deps, {modules: deps.modules})).problems, [])

    const gap = /ถูกทำลายแล้ว ตัวเลขนี้จึงไม่รวม/
    const said = [
      ['hr-head', '/integrity/gifts', /gifts\?year(=|&#x3D;)2569/],
      ['hr-head', '/integrity/gifts?year=2569', /ถูกทำลายตามบัญชีที่ได้รับอนุมัติแล้ว \d ฉบับ/],
      ['hr-head', '/duties/development/plan/print?year=2570', /แบบประเมินของปีงบประมาณ 2569 ถูกทำลาย/],
      ['chief-auditor', '/audit/torts?state=closed', gap],
      ['chief-auditor', '/audit/schedule/print?year=2569', gap],
    ] as const
    const silent = []
    for (const [who, page, labels] of said) if (!labels.test((await (await as(who)).get(page)).text)) silent.push(page)
    t.deepEqual(silent, [])
    for (const page of ['/audit/torts', '/audit/schedule/print'])
      t.notRegex((await (await as('chief-auditor')).get(page)).text, gap)
  },
)
