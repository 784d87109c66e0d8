import test, {type ExecutionContext} from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {syncAppraisalsJob} from '#modules/performance/appraisal/appraisal.ts'
import {roundAnnouncementTemplate} from '#modules/performance/round/announcement.paper.ts'
import {scheduleJob} from '#services/jobs'
import {verifyTrail} from '#services/seals'
import {testDeps} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {postAcceptedForm} from '../../support/modules/committee/meetings.ts'
import {setUpAppraisalScreeningCommittee} from '../../support/modules/integrity/screening.ts'
import {
  appraisalIndicatorInput,
  loadOfficialAppraisal,
  openTestAppraisalRound,
  postWithCurrentVersion,
  provinceName,
  runJobsOrFail,
  setUpAppraisalOffice,
  treasuryOfficeName,
  uniformLevelsInput,
} from '../../support/modules/performance/appraisals.ts'
import {createRecordDisposalActions, privacyRootPath} from '../../support/modules/privacy/disposals.ts'
import {
  findColumnsMatching,
  findRowsContaining,
  findTablesContaining,
  tablesOfMatchingRows,
} from '../../support/modules/privacy/remains.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'
import {createTestPerson} from '../../support/people.ts'

const word = 'ควายเผือก'
const day = '5/4/2570'
/**
 * The first date after the round's ten-year retention period, which counts from the acknowledgement deadline of 30
 * April 2027.
 */
const runOut = '2037-05-01'
const idOf = (address: string) => address.split('/').at(-1) ?? ''

/**
 * Sets up an appraisal round whose results are all released, with the marker `word` in every free-text field about one
 * official.
 */
async function toldRound(t: ExecutionContext) {
  const office = await setUpAppraisalOffice(t)
  const {deps, nobody, id, hr, head, official, governor} = office
  const round = await openTestAppraisalRound(t, office)
  await postAcceptedForm(t, hr, `${round}/reminders/agree`)
  const {address: path, share} = await loadOfficialAppraisal(deps, official.id)
  await postWithCurrentVersion(t, head.client, `${share()}/indicators`, {
    ...appraisalIndicatorInput,
    name0: word,
    target0: word,
    agreed: 'yes',
  })
  await postAcceptedForm(t, official.client, `${path}/development`, {need: 'การเขียนหนังสือ', way: 'อบรม', period: 'ต้นปี'})
  await postWithCurrentVersion(t, head.client, `${share()}/scores`, {
    ...uniformLevelsInput('5'),
    comment: word,
    result1Note: word,
  })
  await postWithCurrentVersion(t, governor, `${path}/review`, {agrees: 'no', reason: word})
  await deps.db
    .updateTable('appraisal')
    .set({scoredAt: '2027-04-01T03:00:00.000Z'})
    .where('scoredAt', 'is not', null)
    .execute()
  const {committeeId, meetingId, secretary} = await setUpAppraisalScreeningCommittee(t, office)
  await postAcceptedForm(t, hr, `${round}/screening`, {committeeId, version: '0'})
  await postAcceptedForm(t, secretary, `${round}/opinions`, {meetingId, form: idOf(path), agrees: 'yes', opinion: word})
  await deps.db.updateTable('appraisal').set({state: 'reviewed'}).execute()
  await deps.db.updateTable('appraisalRound').set({method: word}).where('id', '=', idOf(round)).execute()
  await postAcceptedForm(t, hr, `${round}/results`)
  await postWithCurrentVersion(t, hr, `${path}/paper`, {signed: 'no', on: day, witness: 'นางพยาน รู้เห็น', reason: word})
  await postAcceptedForm(t, hr, `${round}/honours`, {
    publishedOn: day,
    number: word,
    percent0: '3.5',
    percent1: '3',
    version: '0',
  })
  const as = async (role: 'head-of-office' | 'privacy-officer') =>
    nobody.as((await createTestPerson(deps, {roles: [role], unitId: id(provinceName)})).cookie)
  const steps = createRecordDisposalActions(t, deps, {chief: await as('head-of-office'), governor})
  return {
    ...office,
    ...steps,
    round,
    address: path,
    dpo: await as('privacy-officer'),
    on: (today: string) => Object.assign(deps.clock, {today: () => today}),
    offered: () => steps.offered(hr, 'appraisal'),
    object: () => postAcceptedForm(t, secretary, `${round}/opinions`, {meetingId, agrees: 'no', opinion: word}),
    grieve: () =>
      postAcceptedForm(t, official.client, `${path}/grievances`, {reason: word, filedOn: day, filedWith: word}),
    async decide(decidedOn: string) {
      const {id} = await deps.db.selectFrom('appraisalGrievance').select('id').executeTakeFirstOrThrow()
      await postWithCurrentVersion(t, hr, `${path}/grievances/${id}`, {outcome: word, decidedOn})
    },
    /** Opens the second round of the year, skipping the governor's approval. */
    async openNext() {
      const second = deps.db.selectFrom('appraisalRound').select('id').where('number', '=', 2)
      const {id} = await second.executeTakeFirstOrThrow()
      await deps.db.updateTable('appraisalRound').set({state: 'announced'}).where('id', '=', id).execute()
      await postAcceptedForm(t, hr, `/appraisal/rounds/${id}/forms`)
      await runJobsOrFail(t, deps)
      return id
    },
  }
}

test('destroying an appraisal round removes its forms and documents, but keeps personnel files, development plans and the next round', async (t) => {
  const office = await toldRound(t)
  const {deps, hr, official, clerk, admin, round, address, on} = office
  await office.grieve()
  const [mistake] = (await official.client.getJson(address)).json().grievances
  await postWithCurrentVersion(t, official.client, mistake.withdraw, {reason: word})
  await office.grieve()
  await office.decide(day)
  const plan = await postAcceptedForm(t, official.client, `/duties/development/plans?appraisal=${idOf(address)}`)
  const forms = (await deps.db.selectFrom('appraisal').select('id').execute()).map(({id}) => id)
  const next = await office.openNext()
  await runComplianceCheck(deps, {asOf: '2027-04-01'})
  on(runOut)
  const list = await office.listed(hr, 'appraisal')
  await list.approve()
  const before = await findRowsContaining(deps)
  for (const table of ['rule_result', 'rule_result_past', 'rule_result_of_day', 'individual_plan'])
    t.true(tablesOfMatchingRows(before, forms).includes(table), table)
  t.true((await findTablesContaining(deps, word)).includes('issued_paper'))
  const nextForms = await deps.db.selectFrom('appraisal').select('id').where('roundId', '=', next).execute()
  t.is(nextForms.length, 4)

  t.deepEqual(await list.destroy(), ['destroyed'])
  await runComplianceCheck(deps, {full: true})
  const after = await findRowsContaining(deps)
  t.deepEqual(tablesOfMatchingRows(after, [word, 'พยาน รู้เห็น']), [])
  t.deepEqual(tablesOfMatchingRows(after, forms), ['event'])
  t.deepEqual(tablesOfMatchingRows(after, [idOf(round)]), ['appraisal_round', 'disposal_line', 'event', 'job'])
  const left = new Set(after)
  const changed = before.filter((line) => !left.has(line) && !line.startsWith('rule_result '))
  t.deepEqual(tablesOfMatchingRows(changed, [next, ...nextForms.map(({id}) => id), 'official_entry ']), [])
  const items = (lines: string[]) => lines.filter((line) => line.startsWith('appraisal_item ')).length
  t.true(items(after) > 0 && items(after) < items(before))
  t.deepEqual((await verifyTrail(deps)).problems, [])
  t.deepEqual(await roundAnnouncementTemplate.unkept(deps.db, '', 10), [])

  for (const who of [hr, official.client, clerk]) {
    const {text} = await who.get(round)
    t.regex(text, /ถูกทำลายตามบัญชีที่ได้รับอนุมัติเมื่อวันที่ 1 พ.ค. 2580/)
    t.notRegex(text, /ยังไม่มีการดำเนินการ/)
    t.deepEqual(await listHtmlValidationErrors(text), [])
  }
  t.is((await admin.get(round)).status, 404)
  const query = `?round=${idOf(round)}`
  const ofRound = ['print', 'honours', 'honours/print', 'screening', 'edit']
  for (const page of [address, `/appraisal/scores${query}`, ...ofRound.map((name) => `${round}/${name}`)])
    t.is((await hr.get(page)).status, 404, page)
  for (const step of ['forms', 'results', 'honours', 'removal', 'opinions', 'reminders/agree'])
    t.true([404, 409].includes((await hr.postJson(`${round}/${step}`)).status), step)
  for (const page of ['/', '/trail', '/decisions', '/compliance', '/appraisal/progress', '/appraisal/honours'])
    t.is((await hr.get(page)).status, 200, page)
  t.regex((await hr.get('/appraisal?year=2570')).text, /ทำลายแล้ว/)
  t.regex((await hr.get('/duties/development?year=2571')).text, /แบบประเมินของปีงบประมาณ 2570 ถูกทำลาย/)
  t.regex((await official.client.get(plan)).text, /การเขียนหนังสือ/)
  t.regex((await official.client.get(`/personnel/officials/${official.id}/entries/appraisal`)).text, /100\.00/)
})

test('a round’s retention period counts from its last grievance decision, and does not run while a grievance or objection is undecided', async (t) => {
  const {deps, hr, round, on, offered, listed, grieve, decide, object} = await toldRound(t)
  on('2037-04-30')
  t.deepEqual(await offered(), [])
  on(runOut)
  const list = await listed(hr, 'appraisal')
  await list.approve()
  await grieve()
  t.deepEqual([await list.destroy(), await offered()], [['changed'], []])
  await decide('1/6/2570')
  t.deepEqual(await offered(), [])
  on('2037-06-02')
  t.deepEqual(await offered(), [idOf(round)])
  const told = deps.db.updateTable('appraisalRound').where('id', '=', idOf(round))
  await told.set({state: 'open'}).execute()
  t.deepEqual(await offered(), [])
  await told.set({state: 'told'}).execute()
  await object()
  t.deepEqual(await offered(), [])
})

test('a legal hold on a round’s reference code, or on anyone named in the round, prevents its disposal', async (t) => {
  const {hr, dpo, round, on, offered, hold} = await toldRound(t)
  on(runOut)
  const reference = `1/2570-${round.slice(-8)}`
  t.true((await hr.get(round)).text.includes(reference))
  for (const [who, scope, fields] of [
    [hr, 'record', {kind: 'appraisal', reference: reference.toLowerCase()}],
    [dpo, 'person', {person: 'มานะ อดทน'}],
    [dpo, 'person', {person: 'พยาน รู้เห็น'}],
  ] as const) {
    const held = await hold(who, scope, fields)
    t.deepEqual(await offered(), [])
    await held.release()
  }
  await hold(dpo, 'person', {person: 'คนอื่น ไกลบ้าน'})
  t.deepEqual(await offered(), [idOf(round)])
  t.is((await dpo.get(`${privacyRootPath}/retention/appraisal/list`)).status, 404)
})

test('after an appraisal round is destroyed, other rounds do not copy its erased criteria or create new appraisals for its period', async (t) => {
  const {deps, hr, id, on, listed, round} = await toldRound(t)
  await deps.db.deleteFrom('appraisalRound').where('id', '<>', idOf(round)).execute()
  await postAcceptedForm(t, hr, '/appraisal/rounds', {fiscalYear: '2570', unitId: id(treasuryOfficeName)})
  const own = deps.db.updateTable('appraisalRound').where('unitId', '=', id(treasuryOfficeName)).where('number', '=', 1)
  await own.set({state: 'open'}).execute()
  on(runOut)
  const list = await listed(hr, 'appraisal')
  await list.approve()
  t.deepEqual(await list.destroy(), ['destroyed'])
  await scheduleJob(deps.db, {kind: syncAppraisalsJob})
  await runJobsOrFail(t, deps)
  t.deepEqual(await deps.db.selectFrom('appraisal').select('id').execute(), [])
  await postAcceptedForm(t, hr, '/appraisal/rounds', {fiscalYear: '2580', unitId: id(provinceName)})
  const empty = await deps.db.selectFrom('appraisalRound').select('id').where('method', '=', '').execute()
  t.deepEqual(empty, [{id: idOf(round)}])
})

onceOf(test)('the disposal of a round accounts for every table that references the round or its forms', async (t) => {
  t.deepEqual(
    await findColumnsMatching(
      await testDeps(t),
      /^(?!.*salary|follow_up).*[._](round|appraisal|share|opinion|screening)_id$/,
    ),
    [
      'appraisal.round_id',
      'appraisal_development.appraisal_id',
      'appraisal_grievance.appraisal_id',
      'appraisal_honours.round_id',
      'appraisal_item.share_id',
      'appraisal_opinion.appraisal_id',
      'appraisal_opinion.round_id',
      'appraisal_reminder.round_id',
      'appraisal_review.appraisal_id',
      'appraisal_screening.round_id',
      'appraisal_share.appraisal_id',
      'appraisal_share.round_id',
      'individual_plan.appraisal_id',
    ],
  )
})
