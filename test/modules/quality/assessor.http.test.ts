import test from 'ava'
import {externalAssessmentRuleSubject} from '#modules/quality/assessment/external-assessment.rule-subject.ts'
import {
  extractFormErrors,
  idFromPath,
  postAndAssertAccepted,
  readPageJson,
} from '../../support/modules/audit/audit-plans.ts'
import {insertTestOfficial} from '../../support/modules/personnel/officials.ts'
import {submitAllPracticeScores, submitAssessmentConclusion} from '../../support/modules/quality/assessments.ts'
import {
  assessorAppointmentInput,
  assessorInput,
  assessorsUrl,
  setUpAssessmentWithAssessor,
  setUpUnitUnderAssessment,
} from '../../support/modules/quality/assessors.ts'
import {listTodayLabels} from '../../support/services/tasks.ts'
import {fetchPrintedDocumentText} from '../../support/services/wording.ts'

test('an assessor is registered with a declaration of independence, and only the chief auditor maintains the register', async (t) => {
  const {chief, auditor, governor, register, staff} = await setUpUnitUnderAssessment(t)
  const empty = extractFormErrors((await chief.client.post(assessorsUrl, assessorInput({name: '', office: ''}))).text)
  t.is(empty.split('; ').length, 2, empty)
  t.is((await chief.client.post(assessorsUrl, assessorInput({declaredOn: '16/1/2570'}))).status, 422, 'still to come')
  const id = await register()
  const page = await readPageJson(auditor, `${assessorsUrl}/${id}`)
  t.like(page, {title: 'นางสาวพิมพ์ใจ รัตนากร', ties: null, badge: {tone: 'good'}, edit: null})
  t.is((await readPageJson(governor, assessorsUrl)).items.length, 1)
  t.is((await auditor.client.post(assessorsUrl, assessorInput())).status, 403)
  for (const role of ['hr-head', 'administrator', 'unit-head', 'head-of-office'] as const) {
    const stranger = await staff(role, 'คนอื่น')
    for (const path of [assessorsUrl, `${assessorsUrl}/${id}`, `${assessorsUrl}/new`])
      t.is((await stranger.client.get(path)).status, 404, `${role} ${path}`)
  }
})

test('an assessor is not independent if they work in the province, have a namesake or relative there, or belong to a unit that the province’s auditors assessed', async (t) => {
  const {deps, chief, agencyId, register, unit, choose} = await setUpUnitUnderAssessment(t)
  const official = await insertTestOfficial(deps, agencyId, {title: 'นางสาว', firstName: 'พิมพ์ใจ', surname: 'รัตนากร'})
  const id = await register()
  const [tie] = (await readPageJson(chief, `${assessorsUrl}/${id}`)).ties.items
  t.regex(tie.text, /ชื่อตรงกับ.*สำนักงานคลังจังหวัดมุกดาหาร/)
  t.regex(extractFormErrors((await choose(id)).text), /ชื่อตรงกับ/)
  t.is(tie.href, `${assessorsUrl}/${id}/namesakes/${official}`)
  const {form} = await readPageJson(chief, tie.href)
  await postAndAssertAccepted(t, chief, tie.href, {
    isHe: 'yes',
    reason: 'ตรวจเลขประจำตัวแล้ว',
    version: String(form.version),
  })
  t.regex((await readPageJson(chief, `${assessorsUrl}/${id}`)).ties.items[0].text, /เป็นบุคลากรของจังหวัดนี้/)
  const again = String((await readPageJson(chief, `${assessorsUrl}/${id}/edit`)).form.version)
  await postAndAssertAccepted(t, chief, tie.href, {isHe: 'no', reason: 'คนละเลขประจำตัว', version: again})
  t.is((await readPageJson(chief, `${assessorsUrl}/${id}`)).ties, null)

  const kin = await register({name: 'นายอื่น ไกล', kin: 'นางใกล้ ไกล'})
  t.regex((await readPageJson(chief, `${assessorsUrl}/${kin}`)).ties.items[0].text, /มีญาติ/)
  const each = await register({name: 'นายหนึ่ง เดียว', office: 'ตรวจสอบภายในจังหวัดสกลนคร', assessedByUsOn: '1/6/2567'})
  const colleague = await register({name: 'นายสอง เดียว', office: 'ตรวจสอบภายใน จังหวัดสกลนคร'})
  for (const one of [each, colleague])
    t.regex((await readPageJson(chief, `${assessorsUrl}/${one}`)).ties.items[0].text, /จึงเป็นการประเมินซึ่งกันและกัน/)
  const silent = await register({name: 'นายไม่ รับรอง', declaredOn: ''})
  t.regex((await readPageJson(chief, `${assessorsUrl}/${silent}`)).ties.items[0].text, /ยังไม่ได้รับรองความเป็นอิสระ/)
  const left = await register({name: 'นายเคย อยู่', workedUntil: '15/1/2565'})
  t.regex((await readPageJson(chief, `${assessorsUrl}/${left}`)).ties.items[0].text, /เคยปฏิบัติงานในจังหวัดนี้จนถึง/)
  const past = await register({name: 'นายเคย นานแล้ว', workedUntil: '14/1/2565'})
  t.is((await readPageJson(chief, `${assessorsUrl}/${past}`)).ties, null, 'more than five years ago')
  t.truthy(unit)
})

test('an appointed assessor must be independent and qualified, with their own external account and an end date', async (t) => {
  const {deps, chief, auditor, staff, register, choose, accountNameOf, assessment} = await setUpUnitUnderAssessment(t)
  const id = await register()
  const outsider = await staff(null, 'ผู้ประเมิน')
  const accountName = await accountNameOf(outsider)
  const untrained = await register({name: 'นายไม่ อบรม', qualifications: ['internal-audit']})
  t.regex(extractFormErrors((await choose(untrained, {accountName})).text), /ผ่านการอบรมการประเมินคุณภาพ/)
  t.regex(extractFormErrors((await choose(id)).text), /กรอกชื่อผู้ใช้/)
  t.regex(extractFormErrors((await choose(id, {accountName: 'nobody'})).text), /ไม่พบบัญชีที่ใช้งานอยู่ตามชื่อผู้ใช้นี้/)
  t.regex(extractFormErrors((await choose(id, {accountName: await accountNameOf(auditor)})).text), /ของบุคลากรในจังหวัด/)
  t.regex(extractFormErrors((await choose(id, {accountName, toDay: '16/1/2571'})).text), /ไม่เกิน 12 เดือน/)
  t.regex(
    extractFormErrors((await choose(id, {accountName, fromDay: '1/1/2570', toDay: '14/1/2570'})).text),
    /วันสิ้นสุดที่ระบุผ่านมาแล้ว/,
  )
  t.is((await auditor.client.post(`${assessment}/assessors`, assessorAppointmentInput(id, {accountName}))).status, 403)
  t.is((await choose(id, {accountName})).status, 303)
  t.regex(extractFormErrors((await choose(id, {accountName})).text), /ได้รับเลือกไว้แล้ว.*มีหัวหน้าคณะ.*ใช้บัญชีนี้อยู่/)
  const grant = await deps.db
    .selectFrom('roleGrant')
    .selectAll()
    .where('accountId', '=', outsider.accountId)
    .executeTakeFirstOrThrow()
  t.like(grant, {role: 'external-assessor', scopeKind: 'quality-assessment', toDay: '2027-06-30'})
  const [member] = (await readPageJson(chief, `${assessment}/assessors`)).members
  t.like(member, {badge: {tone: 'good'}, reason: 'มีประสบการณ์ประเมินสามจังหวัด'})
})

test('when an assessor turns out not to be independent during the assessment, the chief auditor is warned and can end the assessor’s access immediately', async (t) => {
  const {deps, chief, outsider, assessment, agencyId} = await setUpAssessmentWithAssessor(t)
  t.is((await outsider.client.get(assessment)).status, 200)
  await insertTestOfficial(deps, agencyId, {title: 'นางสาว', firstName: 'พิมพ์ใจ', surname: 'รัตนากร'})
  const page = await readPageJson(chief, `${assessment}/assessors`)
  t.regex(page.notices[0].title, /พิมพ์ใจ.*กระทบความเป็นอิสระ/)
  t.regex(page.notices[0].text, /ให้ผู้นี้พ้นจากหน้าที่ผู้ประเมิน/)
  t.true((await listTodayLabels(chief.client)).some((label) => /ความเป็นอิสระของผู้ประเมิน/.test(label)))
  const [{href}] = page.notices[0].items
  t.is((await chief.client.post(href, {reason: '', version: '1'})).status, 422)
  await postAndAssertAccepted(t, chief, href, {reason: 'เป็นบุคลากรของจังหวัด', version: '1'})
  t.is((await chief.client.post(href, {reason: 'อีกครั้ง', version: '2'})).status, 409)
  const refused = await outsider.client.get(assessment)
  t.is(refused.status, 403, 'the page he had open answers no more')
  t.regex(refused.text, /สิทธิ์ของท่าน.*สิ้นสุด.*ติดต่อหัวหน้าหน่วยตรวจสอบภายใน/)
})

test('each record that an assessor opens is recorded in the trail once a day, visible to the chief auditor and governor', async (t) => {
  const {chief, governor, outsider, assessment, sampled} = await setUpAssessmentWithAssessor(t)
  const [engagement = ''] = sampled
  for (const _ of [1, 2]) t.is((await outsider.client.get(`/audit/engagements/${engagement}/papers`)).status, 200)
  await outsider.client.get(assessment)
  const {views} = await readPageJson(chief, `${assessment}/assessors`)
  for (const who of [chief, governor]) {
    const {items} = await readPageJson(who, views)
    t.is(items.length, 2)
    t.true(items.every(({what}: {what: string}) => what === 'ผู้ประเมินเปิดดูข้อมูล'))
  }
  t.is((await readPageJson(outsider, views)).items.length, 0)
})

test('an assessor’s notes are hidden from the audit unit and from other assessors', async (t) => {
  const {chief, governor, outsider, assessment, staff, register, choose, accountNameOf} =
    await setUpAssessmentWithAssessor(t)
  const notes = `${assessment}/notes`
  t.is((await outsider.client.post(notes, {words: ''})).status, 422)
  await postAndAssertAccepted(t, outsider, notes, {about: '1110', words: 'ถามเรื่องการรายงานตรง', version: '0'})
  const second = await staff(null, 'ผู้ประเมินอีกคน')
  const other = await register({name: 'นายอีก คน'})
  t.is((await choose(other, {role: 'member', accountName: await accountNameOf(second)})).status, 303)
  t.is((await readPageJson(second, notes)).items.length, 0)
  const [note] = (await readPageJson(outsider, notes)).items
  t.like(note, {about: '1110', words: 'ถามเรื่องการรายงานตรง'})
  for (const who of [chief, governor]) {
    t.is((await who.client.get(notes)).status, 404)
    t.notRegex((await who.client.get('/trail')).text, /ถามเรื่องการรายงานตรง/)
  }
  t.is(
    (await second.client.post(`${notes}/${idFromPath(note.edit.replace('/edit', ''))}/removal`, {version: '1'})).status,
    404,
  )
  await postAndAssertAccepted(t, outsider, note.edit, {about: '', words: 'ตอบแล้ว', version: '1'})
  t.is((await outsider.client.post(note.removal.action, {version: '1'})).status, 409)
  await postAndAssertAccepted(t, outsider, note.removal.action, {version: '2'})
  t.is((await readPageJson(outsider, notes)).items.length, 0)
})

test('the signer of the report is warned of an assessor who is not independent', async (t) => {
  const {deps, chief, governor, outsider, assessment, agencyId} = await setUpAssessmentWithAssessor(t)
  await postAndAssertAccepted(t, chief, `${assessment}/start`)
  await submitAllPracticeScores(t, outsider, assessment, '4')
  await postAndAssertAccepted(t, outsider, `${assessment}/draft`, {version: '2'})
  await postAndAssertAccepted(t, chief, `${assessment}/answers`, {})
  await submitAssessmentConclusion(t, outsider, assessment)
  const request = await postAndAssertAccepted(t, chief, `${assessment}/proposal`, {route: 'governor', note: ''})
  const warning = /มีผู้ประเมินที่ไม่เป็นอิสระ/
  t.notRegex(await fetchPrintedDocumentText(governor.client, `${request}/print`), warning)
  await insertTestOfficial(deps, agencyId, {title: 'นางสาว', firstName: 'พิมพ์ใจ', surname: 'รัตนากร'})
  t.regex(await fetchPrintedDocumentText(governor.client, `${request}/print`), warning)
  t.regex(await fetchPrintedDocumentText(chief.client, `${assessment}/print`), warning)
})

test('the assessment report names its assessors', async (t) => {
  const {chief, auditor, outsider, assessment} = await setUpAssessmentWithAssessor(t)
  const named = async (path: string) =>
    (await readPageJson(chief, `${path}/print`)).document.blocks[0].rows.filter(({label}: {label: string}) =>
      label.includes('ผู้ประเมิน'),
    )
  await postAndAssertAccepted(t, chief, `${assessment}/start`)
  await submitAllPracticeScores(t, outsider, assessment, '4')
  await postAndAssertAccepted(t, outsider, `${assessment}/draft`, {version: '2'})
  await postAndAssertAccepted(t, chief, `${assessment}/answers`, {})
  await submitAssessmentConclusion(t, outsider, assessment)
  t.deepEqual(await named(assessment), [
    {label: 'หัวหน้าคณะผู้ประเมิน', value: 'นางสาวพิมพ์ใจ รัตนากร หัวหน้าหน่วยตรวจสอบภายใน หน่วยตรวจสอบภายในจังหวัดนครพนม'},
  ])
  const own = await postAndAssertAccepted(t, chief, '/audit/quality/assessments', {year: '2570'})
  await submitAllPracticeScores(t, auditor, own, '4')
  await submitAssessmentConclusion(t, chief, own)
  t.deepEqual(await named(own), [{label: 'ผู้ประเมิน', value: 'ผู้ตรวจสอบ'}])
})

test('a registered assessor’s name can be corrected', async (t) => {
  const {chief, register} = await setUpUnitUnderAssessment(t)
  const path = `${assessorsUrl}/${await register()}`
  await postAndAssertAccepted(t, chief, `${path}/edit`, assessorInput({name: 'นางพิมพ์ใจ รัตนากร', version: '1'}))
  t.is((await readPageJson(chief, path)).title, 'นางพิมพ์ใจ รัตนากร')
})

test('a change to an official has a completed assessment checked again only if the official is its assessor', async (t) => {
  const {deps, agencyId, assessment} = await setUpAssessmentWithAssessor(t)
  const officialId = await insertTestOfficial(deps, agencyId, {firstName: 'อื่น'})
  const touched = (subject = 'Official') =>
    externalAssessmentRuleSubject.touchedBy?.ids(deps.db, [{type: 'test.happened', subject, subjectId: officialId}])
  const ids = [idFromPath(assessment)]
  t.deepEqual(await touched(), ids)
  await deps.db.updateTable('qualityAssessment').set({completedOn: '2027-01-15'}).execute()
  t.deepEqual([await touched(), await touched('Assessor')], [[], ids])
  await deps.db.updateTable('assessor').set({officialId}).execute()
  t.deepEqual(await touched(), ids)
})
