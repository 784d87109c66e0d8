import test, {type ExecutionContext} from 'ava'
import {newId} from '#lib'
import {countAgreementRenewals} from '#modules/performance'
import type {TestPersonWithClient} from '../../../support/modules/audit/audit-office.ts'
import {
  agreementIndicatorInputs,
  postExpectingRedirect,
  readAgreementPage,
} from '../../../support/modules/performance/agreements.ts'
import {sendWithScan} from '../../../support/modules/performance/paper-rounds.ts'
import {
  agreementDashboardUrl,
  caseCountIndicatorInput,
  download,
  fetchPageHtml,
  postResultsGrid,
  setUpAgreementResultsOffice,
} from '../../../support/modules/performance/period-results.ts'
import {buildTestResponsibilityHolder, setUpDepartures} from '../../../support/modules/personnel/departures.ts'
import {setRetirementDate} from '../../../support/modules/personnel/leaving.ts'
import {insertTestOfficial} from '../../../support/modules/personnel/officials.ts'
import {listHtmlValidationErrors} from '../../../support/pages/html.ts'
import {acceptOtherImportTarget} from '../../../support/services/import-table.ts'
import {signRequestOnScreen} from '../../../support/services/paper-office.ts'

const renewal = '/agreements/renewal?year=2571'
const treasury = 'สำนักงานคลังจังหวัดมุกดาหาร'
const health = 'สำนักงานสาธารณสุขจังหวัดมุกดาหาร'
const provinceName = 'จังหวัดมุกดาหาร'
const retiring = {firstName: 'เกษม', birthDate: '1967-03-05'}
const idIn = (path: string) => path.split('/').at(-1) ?? ''

/**
 * Sets up an office in August 2570, with the first of the province's three indicators cascaded to the treasury office.
 */
async function august(t: ExecutionContext) {
  const office = await setUpAgreementResultsOffice(t)
  const {hr, id, deps, measured} = office
  const on = (day: string) => Object.assign(deps.clock, {today: () => day})
  const province = await measured({kind: 'ministry.province', unitId: id(provinceName)})
  const agency = await measured()
  const [first] = (await readAgreementPage(hr, province)).indicators
  await postExpectingRedirect(t, hr.client, `/indicators/${first.id}/carriers`, {
    agreements: idIn(agency),
    weight: '40',
    rollUp: 'sum',
  })
  on('2027-08-16')
  const renew = async (by: TestPersonWithClient = hr) =>
    postExpectingRedirect(t, by.client, renewal, {
      all: 'yes',
      total: String((await readAgreementPage(by, renewal)).act.total),
    })
  const drafts = async (): Promise<{name: string; href: string}[]> =>
    (await readAgreementPage(hr, '/agreements?year=2571')).items
  const draftOf = async (name: string) => (await drafts()).find((each) => each.name === name)?.href ?? ''
  const post = async (path: string, form: string, fields = {}) =>
    hr.client.post(`${path}/${form}`, {...fields, version: String((await office.pageVersion(path)).version)})
  const rowsOf = (path: string) =>
    deps.db.selectFrom('indicator').selectAll().where('agreementId', '=', idIn(path)).orderBy('number').execute()
  async function setOwner(path: string, owner: string) {
    const {id: last, version} = (await rowsOf(path)).at(-1)!
    return hr.client.post(`${path}/indicators/${last}`, {
      ...agreementIndicatorInputs[2],
      owner,
      version: String(version),
    })
  }
  return {...office, province, agency, on, renew, drafts, draftOf, post, rowsOf, setOwner}
}

test('renewal drafts all of next year’s agreements with their indicators’ formulas and links to parent indicators, and creates no duplicates', async (t) => {
  const {hr, governor, province, renew, drafts, draftOf, rowsOf, post} = await august(t)
  t.like(await readAgreementPage(hr, '/agreements/renewal'), {address: renewal, act: {total: 2}})
  t.deepEqual(await listHtmlValidationErrors(await fetchPageHtml(hr, renewal)), [])
  t.is((await governor.client.get(renewal)).status, 403)
  t.is((await hr.client.get('/agreements/renewal?year=2572')).status, 404)
  t.is((await hr.client.post(renewal, {})).status, 422)
  await renew()
  const above = await draftOf(provinceName)
  const below = await draftOf(treasury)
  const terms = (await rowsOf(province)).map(({name, weight, targets, periodTargets, fraction, rollUp}) => ({
    name,
    weight,
    targets,
    periodTargets,
    fraction,
    rollUp,
  }))
  t.like(await rowsOf(above), terms)
  const parent = (await rowsOf(above))[0]!
  t.like(await rowsOf(below), [{parentId: parent.id}, {parentId: null}])
  t.is((await hr.client.post(renewal, {all: 'yes', total: '2'})).status, 409)
  t.is((await drafts()).length, 2)
  const remove = () => hr.client.post(`${above}/indicators/${parent.id}/removal`, {version: '1'})
  t.is((await remove()).status, 409)
  await post(below, 'cancellation', {reason: 'ปีนี้ไม่ทำ'})
  t.is((await readAgreementPage(hr, renewal)).act, null, 'what was cancelled does not come back')
  t.is((await remove()).status, 303, 'and carries nothing')
})

test('if an agency renews its agreement first, the province’s later renewal fills the province’s empty draft and links the agency’s indicators to it', async (t) => {
  const {deps, hr, head, id, province, drafted, renew, drafts, draftOf, rowsOf} = await august(t)
  t.is((await head.client.post(renewal, {ids: idIn(province)})).status, 409)
  await renew(head)
  t.deepEqual(await countAgreementRenewals(deps.db, hr.caller.ability, 2571, deps.clock.today()), {open: 1, done: 1})
  t.is((await drafts()).length, 1)
  const above = await drafted({kind: 'ministry.province', unitId: id(provinceName), fiscalYear: '2571'})
  await renew()
  t.like(await rowsOf(await draftOf(treasury)), [{parentId: (await rowsOf(above))[0]!.id}])
})

test('a renewed indicator’s baseline is the latest submitted result, even if it is submitted in October', async (t) => {
  const {hr, agency, signedOnPaper, send, on, renew, draftOf} = await august(t)
  await signedOnPaper(agency)
  await renew()
  const draft = await draftOf(treasury)
  const second = async () => (await readAgreementPage(hr, draft)).indicators[1]
  const enter = async (period: number, value2: string) =>
    t.is((await postResultsGrid(hr, `${agency}/reports/${period}`, {value1: '80', value2, value3: 'yes'})).status, 303)
  await enter(6, '25')
  t.regex((await second()).baseline, /2570.*ยังไม่ได้รายงาน/)
  await send(hr, `${agency}/reports/6`)
  t.regex((await second()).baseline, /25 \(เรื่อง\).*6 เดือน ยังไม่ใช่ผลทั้งปี/)
  on('2027-10-12')
  await enter(12, '58')
  await send(hr, `${agency}/reports/12`)
  const {id, href, baseline} = await second()
  t.is(baseline, 'ข้อมูลพื้นฐาน ปี 2570: 58 (เรื่อง)')
  for (const path of [draft, href, `/indicators/${id}`])
    t.true((await fetchPageHtml(hr, path)).includes(baseline), path)
  await postExpectingRedirect(t, hr.client, href, {...caseCountIndicatorInput, name: 'เรื่องที่ยุติในปี 2571', version: '1'})
  t.regex((await second()).baseline, /58.*จำนวนเรื่องที่ยุติ/)
})

test('a retiring official is neither a party nor an indicator owner next year, and their group’s indicators pass to its new head', async (t) => {
  const {hr, deps, id, unitId, staff, agency, measured, drafted, setOwner, renew, drafts, draftOf, rowsOf} =
    await august(t)
  await insertTestOfficial(deps, unitId, retiring)
  const stays = await insertTestOfficial(deps, unitId, {firstName: 'มานะ'})
  const officialId = await insertTestOfficial(deps, id(health), {...retiring, firstName: 'หมอ'})
  await staff('unit-head', 'นายหมอ ใจดี', {unitId: id(health), officialId})
  await setOwner(await measured({unitId: id(health)}), 'มานะ ใจดี')
  t.is((await setOwner(agency, 'เกษม ใจดี')).status, 303)
  await measured({kind: 'agency.group', official: 'เกษม ใจดี'})
  await measured({kind: 'agency.person', official: 'สี่ ใจดี'})
  await renew()
  t.deepEqual((await drafts()).map(({name}) => name).sort(), [provinceName, treasury, health, 'นายสี่ ใจดี'].sort())
  t.notRegex(await fetchPageHtml(hr, await draftOf(health)), /นายหมอ/)
  t.is((await rowsOf(await draftOf(health)))[2]?.ownerOfficialId, stays)
  t.is((await rowsOf(await draftOf(treasury)))[2]?.ownerOfficialId, null)
  t.is((await setOwner(await draftOf(treasury), 'เกษม ใจดี')).status, 422)
  await measured({kind: 'agency.person', official: 'มานะ ใจดี'})
  const group = await drafted({kind: 'agency.group', official: 'มานะ ใจดี', fiscalYear: '2571'})
  t.is((await readAgreementPage(hr, renewal)).act.total, 1, 'his own indicators are not the group’s')
  await renew()
  t.is((await rowsOf(group)).length, 3)
})

test('a draft that names the former governor is updated to the new governor on submission or on renewal', async (t) => {
  const {hr, deps, governor, staff, on, renew, draftOf, post} = await august(t)
  await renew()
  await deps.db
    .updateTable('roleGrant')
    .set({toDay: '2027-09-30'})
    .where('accountId', '=', governor.accountId)
    .execute()
  on('2027-10-05')
  const draft = await draftOf(treasury)
  t.is((await post(draft, 'proposal')).status, 422, 'he has no successor yet')
  await staff('governor', 'นายใหม่ มาแทน')
  t.regex((await readAgreementPage(hr, draft)).lacks.items[0].text, /ผู้ว่า ไม่ได้ดำรงตำแหน่ง/)
  const paper = await sendWithScan(hr.client, `${draft}/from-paper`, {doneOn: '4/10/2570', signer: 'นายใหม่ มาแทน'})
  t.regex(paper.text, /ผู้ว่า ไม่ได้ดำรงตำแหน่ง/)
  t.is((await post(draft, 'proposal')).status, 303)
  await renew()
  for (const path of [draft, await draftOf(provinceName)]) t.regex(await fetchPageHtml(hr, `${path}/print`), /นายใหม่/)
  t.is((await readAgreementPage(hr, renewal)).act, null)
})

for (const when of ['before', 'after'])
  test(`the indicators of an agency that is merged ${when} the renewal are added to its successor's draft, whose weights are scaled to 100`, async (t) => {
    const {hr, id, drafted, merge, renew, draftOf, post} = await august(t)
    const other = await drafted({unitId: id(health)})
    for (const each of agreementIndicatorInputs) await postExpectingRedirect(t, hr.client, `${other}/indicators`, each)
    if (when === 'after') await renew()
    await merge(health, treasury)
    await renew()
    const page = await readAgreementPage(hr, await draftOf(treasury))
    t.is(page.total, '100')
    t.regex(page.indicators[3].baseline, /สาธารณสุข/)
    t.is((await readAgreementPage(hr, renewal)).act, null)
    if (when === 'after') t.regex((await post(await draftOf(health), 'proposal')).text, /ยุบหรือรวม/)
    else t.is(await draftOf(health), '')
  })

test('the renewal drafts no agreement for a closed agency', async (t) => {
  const {hr, id, measured, renew, drafts} = await august(t)
  const unitId = id('สำนักงานสถิติจังหวัดมุกดาหาร')
  await measured({unitId})
  await postExpectingRedirect(t, hr.client, `/personnel/units/${unitId}/closure`, {since: '1/8/2570', version: '1'})
  await renew()
  t.is((await drafts()).length, 2)
})

for (const book of ['own', 'th', 'en'])
  test(`an exported workbook (${book}) gives next year’s draft the indicators of its own agency`, async (t) => {
    const {hr, deps, staff, unitId, agency, drafted, setOwner, signedOnPaper, rowsOf} = await august(t)
    await insertTestOfficial(deps, unitId, retiring)
    await setOwner(agency, 'เกษม ใจดี')
    await insertTestOfficial(deps, unitId, {firstName: 'เกษม'})
    await signedOnPaper(agency)
    const reader = await staff('hr-officer', 'ผู้ส่งออก')
    if (book === 'en')
      await deps.db.updateTable('account').set({lang: 'en'}).where('id', '=', reader.accountId).execute()
    const bytes = await download(
      reader,
      book === 'own' ? `${agency}/imports/indicators/template.xlsx` : `${agreementDashboardUrl}/export.xlsx`,
    )
    const draft = await drafted({fiscalYear: '2571'})
    const sent = await hr.client.upload(`${draft}/imports/indicators`, {}, {field: 'file', name: 'ปีก่อน.xlsx', bytes})
    const read = await acceptOtherImportTarget(hr.client, sent)
    const preview = await readAgreementPage(hr, read.location ?? '')
    t.deepEqual(
      preview.items.map(({problems}: {problems: string[]}) => problems),
      [[], [], []],
    )
    t.regex(preview.items[2].doubts[0], /เกษม/)
    await postExpectingRedirect(t, hr.client, preview.apply.action)
    const terms = (await rowsOf(agency)).map(({name, weight, direction, targets}) => ({
      name,
      weight,
      direction,
      targets,
      ownerOfficialId: null,
    }))
    t.like(await rowsOf(draft), terms)
    t.regex((await readAgreementPage(hr, draft)).indicators[0].baseline, /2570/)
  })

test('an official who leaves after the renewal is removed as indicator owner, and their personal draft cannot be signed', async (t) => {
  const {hr, deps, unitId, agency, measured, setOwner, renew, draftOf, rowsOf, post} = await august(t)
  const owner = await insertTestOfficial(deps, unitId, {firstName: 'มานะ'})
  await setOwner(agency, 'มานะ ใจดี')
  await measured({kind: 'agency.person', official: 'มานะ ใจดี'})
  await renew()
  const own = await draftOf('นายมานะ ใจดี')
  t.is((await readAgreementPage(hr, own)).lacks, null)
  await deps.db.updateTable('official').set({retiresOn: '2027-10-01'}).where('id', '=', owner).execute()
  await renew()
  t.is((await rowsOf(await draftOf(treasury)))[2]?.ownerOfficialId, null)
  t.regex((await post(own, 'proposal', {signedOn: '16/8/2570'})).text, /ผู้ทำคำรับรองไม่ได้เป็นบุคลากรในสังกัด/)
})

test('when an agency’s head retires, its draft leaves the responsible party blank instead of naming the Chief of the Provincial Office', async (t) => {
  const {deps, head, staff, renew, draftOf} = await august(t)
  await staff('head-of-office', 'หัวหน้าสำนักงาน')
  await setRetirementDate(deps, head, '2027-10-01')
  await renew()
  const draft = deps.db
    .selectFrom('agreement')
    .select('makerName')
    .where('id', '=', idIn(await draftOf(treasury)))
  t.deepEqual(await draft.execute(), [{makerName: ''}])
})

type August = Awaited<ReturnType<typeof august>>

const setTerm = ({deps}: August, {accountId}: TestPersonWithClient, days: {fromDay?: string; toDay?: string}) =>
  deps.db.updateTable('roleGrant').set(days).where('accountId', '=', accountId).execute()

const partiesOf = ({deps}: August, path: string) =>
  deps.db.selectFrom('agreement').selectAll().where('id', '=', idIn(path)).executeTakeFirstOrThrow()

/** Creates a user with a delegation or acting order to sign for the head of the treasury office. */
async function standIn({deps, staff, unitId}: August, kind: 'delegated' | 'acting-for') {
  const who = await staff('hr-officer', 'นางแทน ทำการ')
  const order = {orderNumber: '1/2570', orderedOn: '2027-08-01', fromDay: '2027-08-01', position: 'นักวิชาการคลัง'}
  const recorded = {recordedAt: deps.clock.now(), recordedByName: '', awaitsSecond: 0, version: 1}
  await deps.db
    .insertInto('mandate')
    .values({
      id: newId(),
      kind,
      office: 'unit-head',
      accountId: who.accountId,
      unitId,
      agencies: JSON.stringify([unitId]),
      ...order,
      ...recorded,
    })
    .execute()
  return who
}

test('an outgoing governor cannot sign an agreement that names the incoming governor as either party', async (t) => {
  const office = await august(t)
  const {head, governor, staff, on, renew, draftOf, post} = office
  const incoming = await staff('governor', 'นายใหม่ มาแทน')
  await setTerm(office, governor, {toDay: '2027-09-19'})
  await setTerm(office, incoming, {fromDay: '2027-09-20'})
  await renew()
  const submit = async (name: string) => (await post(await draftOf(name), 'proposal')).location ?? ''
  const requests = [await submit(treasury), await submit(provinceName)] as const
  await signRequestOnScreen(office, head, requests[0], {outcome: 'sign'})
  for (const each of requests)
    t.regex(
      (await signRequestOnScreen(office, governor, each, {outcome: 'sign'})).text,
      /นายใหม่ มาแทน ยังไม่ได้เข้ารับตำแหน่ง/,
    )
  on('2027-09-20')
  for (const each of requests) t.is((await signRequestOnScreen(office, incoming, each, {outcome: 'sign'})).status, 303)
})

test('the first version of an agreement names the actual signer, whether signed on screen or on paper', async (t) => {
  const office = await august(t)
  const {hr, governor, agency, renew, draftOf, post} = office
  await renew()
  const acting = await standIn(office, 'acting-for')
  const request = (await post(agency, 'proposal')).location ?? ''
  for (const who of [acting, governor])
    t.is((await signRequestOnScreen(office, who, request, {outcome: 'sign'})).status, 303)
  t.regex((await readAgreementPage(hr, `${agency}/print`)).clauses[4], /ข้าพเจ้า นางแทน ทำการ นักวิชาการคลัง รักษาราชการแทน/)
  t.falsy((await readAgreementPage(hr, agency)).facts[0].note, 'the head has no day of signing')
  const draft = await draftOf(treasury)
  await sendWithScan(hr.client, `${draft}/from-paper`, {doneOn: '16/8/2570', signer: 'นายลงนาม ด้วยปากกา'})
  t.like((await readAgreementPage(hr, `${draft}/print`)).sides, [{name: 'นายลงนาม ด้วยปากกา'}, {name: 'คลังจังหวัด'}])
})

test('for a vacant position, neither new nor existing drafts name a delegate or the Chief of the Provincial Office as the responsible party', async (t) => {
  const office = await august(t)
  const {deps, head, agency, staff, renew, draftOf} = office
  await staff('head-of-office', 'หัวหน้าสำนักงาน')
  await setTerm(office, head, {toDay: '2027-08-01'})
  await renew()
  const draft = await draftOf(treasury)
  t.like(await partiesOf(office, draft), {makerName: ''})
  await standIn(office, 'delegated')
  const {makerPost} = await partiesOf(office, agency)
  await deps.db
    .updateTable('agreement')
    .set({makerName: 'นางแทน ทำการ', makerPost})
    .where('id', '=', idIn(draft))
    .execute()
  await renew()
  t.like(await partiesOf(office, draft), {makerName: ''})
})

test('a draft agreement labels an acting head as acting, and a report by the next permanent head does not', async (t) => {
  const office = await august(t)
  const {deps, hr, head, agency, unitId, staff, renew, draftOf, signedOnPaper} = office
  await signedOnPaper(agency)
  await setTerm(office, head, {toDay: '2027-08-01'})
  await standIn(office, 'acting-for')
  await renew()
  const {makerPost: post} = await partiesOf(office, agency)
  const acting = {makerName: 'นางแทน ทำการ', makerPost: `นักวิชาการคลัง รักษาราชการแทน ${post}`}
  t.like(await partiesOf(office, await draftOf(treasury)), acting)
  const signer = async () => (await readAgreementPage(hr, `${agency}/reports/6/print`)).signer
  t.deepEqual(await signer(), {name: acting.makerName, post: acting.makerPost})
  await deps.db.updateTable('agreement').set(acting).execute()
  await deps.db.deleteFrom('mandate').execute()
  await staff('head-of-office', 'หัวหน้าสำนักงาน')
  t.regex((await signer()).name, /^\.+$/)
  await staff('unit-head', 'นายใหม่ มาแทน', {unitId})
  t.deepEqual(await signer(), {name: 'นายใหม่ มาแทน', post})
})

for (const way of ['handover', 'renewal'])
  test(`the ${way} makes a departing owner's successor the owner of next year's indicator`, async (t) => {
    const office = await august(t)
    const {hr, deps, unitId, agency, setOwner, renew, draftOf, rowsOf} = office
    const from = await insertTestOfficial(deps, unitId, retiring)
    const to = await insertTestOfficial(deps, unitId, {firstName: 'มานะ'})
    await setOwner(agency, 'เกษม ใจดี')
    await renew()
    if (way === 'handover') {
      const {pass} = await (await setUpDepartures(t, office, hr.client)).kind('performance', 'indicator')
      await pass((await rowsOf(agency))[2]!.id, buildTestResponsibilityHolder(from), buildTestResponsibilityHolder(to))
    } else {
      await setOwner(agency, 'มานะ ใจดี')
      await renew()
    }
    t.is((await rowsOf(await draftOf(treasury)))[2]?.ownerOfficialId, to)
    t.is((await readAgreementPage(hr, renewal)).act, null)
  })

test('a changed weight or an omitted indicator is shown for a link that was copied from last year', async (t) => {
  const {hr, head, renew, draftOf, rowsOf} = await august(t)
  await renew()
  const draft = await draftOf(treasury)
  const deviations = async () => (await readAgreementPage(hr, draft)).deviations
  t.deepEqual(await deviations(), [])
  const path = `${draft}/indicators/${(await rowsOf(draft))[0]?.id}`
  const version = async () => String((await rowsOf(draft))[0]?.version)
  const input = {...agreementIndicatorInputs[0], weight: '5', version: await version()}
  await postExpectingRedirect(t, head.client, path, input)
  const weights = async () => (await deviations()).filter(({asked}: {asked: string}) => asked === '40')
  t.like(await weights(), [{offered: '5'}])
  await postExpectingRedirect(t, head.client, `${path}/removal`, {version: await version()})
  t.is((await weights()).length, 1)
})
