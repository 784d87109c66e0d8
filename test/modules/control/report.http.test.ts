import test from 'ava'
import {transact} from '#core'
import {dutyPath, openDutyYear} from '#modules/duties'
import {onceOf} from '../../support/database.ts'
import {setUpAuditInFieldwork, writeFixtureInTransaction} from '../../support/modules/audit/findings.ts'
import {
  agencyNames,
  controlComponentsInput,
  controlRowInput,
  readControlPage,
  readControlSection,
  setUpInternalControlOffice,
  submitControlForm,
} from '../../support/modules/control/control.ts'
import {listFieldsInErrorSummary, setUpControlOfficeInDecember} from '../../support/modules/control/december-office.ts'
import {createTestPerson} from '../../support/people.ts'
import {sampleFileBytes} from '../../support/services/files.ts'

test('submitting an assessment gets a conflict if its rows changed after the head opened the form', async (t) => {
  const {call, send, deps} = await setUpControlOfficeInDecember(t)
  const {head, own, write} = (await call()).first
  await write()
  const rowPath = async () =>
    `${own}/rows/${(await deps.db.selectFrom('controlRow').select('id').orderBy('id', 'desc').execute())[0]?.id}`
  const changes = {
    added: () => send(head, `${own}/rows/new`, {...controlRowInput, risk: 'แถวที่เพิ่มภายหลัง'}),
    changed: async () => send(head, await rowPath(), {...controlRowInput, risk: 'แถวที่แก้ภายหลัง'}),
    removed: async () => send(head, `${await rowPath()}/removal`),
  }
  for (const [name, change] of Object.entries(changes)) {
    const version = /name="version" value="(\d+)"/.exec((await head.client.get(`${own}/submission`)).text)?.[1] ?? ''
    await change()
    t.is((await head.client.post(`${own}/submission`, {version})).status, 409, name)
  }
  await send(head, `${own}/submission`)
})

test('the Monday briefing names the agencies whose assessment is late', async (t) => {
  const {call, governor} = await setUpControlOfficeInDecember(t)
  const {first} = await call()
  await first.write()
  await first.submit()
  const late = (await readControlPage(governor, '/monday')).parts[1].items.map(({label}: {label: string}) => label)
  t.deepEqual(
    late.sort(),
    agencyNames
      .slice(1)
      .map((name) => `ปค.4 และ ปค.5: ${name}`)
      .sort(),
  )
})

test('the governor’s approval request opens with a warning if the auditors found the controls inadequate', async (t) => {
  const {call, secretary, send, decide, auditor, chief, governor} = await setUpControlOfficeInDecember(t)
  const {report, reviewed} = await call()
  await reviewed()
  const first = await send(secretary, `${report}/proposal`)
  t.notRegex((await governor.client.get(first)).text, /ต่างจากคำรับรอง/)
  await decide(first, 'return', {returnTo: '0', words: 'ขอดูอีกครั้ง'})
  await send(auditor, `${report}/review`, {opinion: 'inadequate', observations: 'ไม่มีการแบ่งแยกหน้าที่'})
  await send(chief, `${report}/review/signature`)
  const second = await send(secretary, `${report}/proposal`)
  t.regex((await governor.client.get(second)).text, /ยังไม่เพียงพอ ซึ่งต่างจากคำรับรองในแบบ ปค\.1.*หนังสือรับรอง/s)
})

test('the internal control certificate (form Por Kor 1) states management’s verdict, and notes if the auditors’ opinion is less favourable', async (t) => {
  const {call, secretary, send, decide, auditor, chief, governor} = await setUpControlOfficeInDecember(t)
  const {report, reviewed, merge} = await call()
  const certificate = async () => (await secretary.client.get(`${report}/print/1`)).text
  await reviewed()
  await send(auditor, `${report}/review`, {opinion: 'inadequate', observations: 'ไม่มีการแบ่งแยกหน้าที่'})
  t.notRegex(await certificate(), /ยังไม่เพียงพอ/, 'the draft of ปค.6 is the auditors’ own')
  await send(chief, `${report}/review/signature`)
  t.regex(await certificate(), /มีความเพียงพอ.*ผู้ตรวจสอบภายในสอบทานแล้วเห็นว่าการควบคุมภายในยังไม่เพียงพอ/s)
  await merge({verdict: 'inadequate', conclusion: 'ยังไม่แบ่งแยกหน้าที่'})
  await send(chief, `${report}/review/signature`)
  const paper = await send(secretary, `${report}/proposal`)
  t.notRegex((await governor.client.get(paper)).text, /ต่างจากคำรับรอง|มีความเพียงพอ/)
  await decide(paper, 'sign')
  t.regex(await certificate(), /ของหน่วยงานยังไม่เพียงพอตาม.*ยังไม่แบ่งแยกหน้าที่.*\(ผู้ว่า\)/s)
})

onceOf(test)(
  'text from an agency’s late assessment is suggested the next time the secretary consolidates the assessments',
  async (t) => {
    const {call, secretary} = await setUpControlOfficeInDecember(t)
    const {report, reviewed, second} = await call()
    await reviewed()
    await second.write()
    await second.submit()
    const {environment} = (await readControlPage(secretary, `${report}/merge`)).form.fields
    t.is(environment.value, controlComponentsInput.environment)
    t.like(environment.proposal.difference, {notes: {length: 1}})
    t.true(
      environment.proposal.difference.notes[0].endsWith(`${agencyNames[1]}: ${controlComponentsInput.environment}`),
    )
  },
)

onceOf(test)(
  'every page that shows a Por Kor form warns, outside the printed sheet, that its wording is unverified',
  async (t) => {
    const {call, secretary, send, governor} = await setUpControlOfficeInDecember(t)
    const {report, reviewed, first, second} = await call()
    await reviewed()
    const paper = await send(secretary, `${report}/proposal`)
    for (const path of [report, paper, first.own, `${second.own}/print`, `${report}/print/1`, `${report}/print/6`]) {
      const {text} = await governor.client.get(path)
      t.regex(text.replace(/<main class="sheet".*/s, ''), /ยังไม่ได้ตรวจสอบกับต้นฉบับ/, path)
    }
  },
)

test('any change to the control report after the auditors’ review invalidates the review, but saving unchanged text does not', async (t) => {
  const {call, secretary, send, chief} = await setUpControlOfficeInDecember(t)
  const {report, reviewed, merge, review, first, second, state} = await call()
  await reviewed()
  await merge()
  t.is(await state(), 'สอบทานแล้ว')
  await second.write()
  const changes = [
    () => merge({conclusion: 'ดีมาก'}),
    () => second.submit(),
    () => send(secretary, `${first.own}/return`, {returnedWords: 'ขาดงานพัสดุ'}),
    () => send(secretary, `${report}/call`, {dueOn: '30/11/2569'}),
  ]
  for (const change of changes) {
    await change()
    t.is((await submitControlForm(secretary, `${report}/proposal`)).status, 409)
    t.regex((await secretary.client.get(`${report}/print/6`)).text, /ต้องสอบทานและลงนามใหม่/)
    await merge()
    await review()
    t.is(await state(), 'สอบทานแล้ว')
  }
  t.is((await readControlPage(first.head, first.own)).notices[0].text, 'ขาดงานพัสดุ')

  await merge({conclusion: 'หนึ่ง'})
  const version = /name="version" value="(\d+)"/.exec((await chief.client.get(`${report}/review/signature`)).text)?.[1]
  await merge({conclusion: 'สอง'})
  t.is((await chief.client.post(`${report}/review/signature`, {version: version ?? ''})).status, 409)
})

test('agencies can edit only their own assessment, the secretary only the consolidated report, and auditors only the review', async (t) => {
  const {call, secretary, send, auditor, governor, staff, id, deps} = await setUpControlOfficeInDecember(t)
  const {report, first, second, merge} = await call()
  const contact = await staff('control-contact', 'ผู้ประสานงาน', {unitId: id(agencyNames[0] ?? '')})
  const made = await createTestPerson(deps, {
    roles: ['auditor', 'control-secretary', 'unit-head'],
    unitId: id('จังหวัดมุกดาหาร'),
  })
  const both = {...made, client: secretary.client.as(made.cookie)}
  await send(contact, `${first.own}/components`, controlComponentsInput)
  await send(contact, `${first.own}/rows/new`, controlRowInput)
  const refused = [
    [403, `${first.own}/submission`, contact, secretary, auditor, both],
    [403, `${first.own}/components`, auditor, governor, both],
    [404, `${first.own}/components`, second.head],
    [403, `${first.own}/return`, first.head, auditor, both],
    [403, `${report}/merge`, auditor, governor, both],
    [403, `${report}/review`, secretary, governor],
    [403, `${report}/review/signature`, secretary, auditor, governor],
    [404, `${report}/review`, first.head, contact],
  ] as const
  for (const [status, address, ...people] of refused)
    for (const who of people)
      t.is(
        (await submitControlForm(who, address, {...controlComponentsInput, opinion: 'adequate'})).status,
        status,
        address,
      )
  await first.submit()
  t.is((await submitControlForm(contact, `${first.own}/rows/new`, controlRowInput)).status, 409)
  await merge()
  await send(auditor, `${report}/review`, {opinion: 'inadequate', observations: 'ยังเป็นความลับ'})
  t.regex((await auditor.client.get(`${report}/print/6`)).text, /\(ร่าง\).*ยังไม่เพียงพอตาม.*ยังเป็นความลับ/s)
  for (const path of [report, `${report}/print/6`, '/trail'])
    t.notRegex((await secretary.client.get(path)).text, /ยังเป็นความลับ/)
})

test('a row form shows all its errors at once, and a conflict with a second tab keeps the input', async (t) => {
  const {call, secretary} = await setUpControlOfficeInDecember(t)
  const {first} = await call()
  const wrong = await submitControlForm(first.head, `${first.own}/rows/new`, {
    risk: 'พิมพ์ไว้',
    remaining: 'ยังมี',
    dueOn: '31/2/2570',
  })
  t.deepEqual(listFieldsInErrorSummary(wrong.text).sort(), [
    'control',
    'dueOn',
    'evaluation',
    'improvement',
    'owner',
    'process',
  ])
  t.is((await submitControlForm(first.head, `${first.own}/submission`)).status, 409)
  await first.write()
  const late = await first.head.client.post(`${first.own}/components`, {
    ...controlComponentsInput,
    conclusion: 'อีกแท็บ',
    version: '1',
  })
  t.is(late.status, 409)
  t.regex(late.text, /ผลการประเมินโดยรวม: ?เพียงพอ.*อีกแท็บ/s)
  const again = await submitControlForm(secretary, '/duties/control/reports/new', {
    fiscalYear: '2569',
    dueOn: '1/12/2569',
    agencies: 'x',
  })
  t.deepEqual(listFieldsInErrorSummary(again.text), ['fiscalYear'])
})

test('assessment rows copied from last year must be evaluated again, and their planned improvements must be followed up', async (t) => {
  const {call, send, secretary} = await setUpControlOfficeInDecember(t)
  await (await call()).reviewed()
  const {first, report, merge, review} = await call('2570')
  const {head, own} = first
  await first.write()
  t.is((await submitControlForm(head, `${own}/submission`)).status, 409)
  await send(head, `${own}/copy`)
  t.is((await submitControlForm(head, `${own}/copy`)).status, 409)
  t.is((await submitControlForm(head, `${own}/submission`)).status, 409)
  const [added, copied] = (await readControlSection(head, own, 'rows')).entries
  await send(head, added.ways[1].href)
  t.is((await submitControlForm(head, `${copied.ways[0].href}/removal`)).status, 409)
  t.deepEqual(listFieldsInErrorSummary((await submitControlForm(head, copied.ways[0].href, controlRowInput)).text), [
    'progress',
    'progressWords',
  ])
  await send(head, copied.ways[0].href, {...controlRowInput, progress: 'done', progressWords: 'เตือนครบทุกราย'})
  await first.submit()
  t.regex((await head.client.get(`${own}/print`)).text, /ของปีก่อน.*เตือนก่อนครบกำหนด.*แล้วเสร็จ.*เตือนครบทุกราย.*\(หัวหน้า 1\)/s)
  await merge()
  await review()
  t.deepEqual((await readControlPage(secretary, report)).next, [])
  t.regex((await submitControlForm(secretary, `${report}/proposal`)).text, /เสนอได้เมื่อสิ้นปีงบประมาณแล้ว/)
})

test('open findings are offered as assessment rows once, and only to users who may read them', async (t) => {
  const engagement = await setUpAuditInFieldwork(t)
  const {call, send, staff, deps, secretary} = await setUpInternalControlOffice(t, engagement)
  const {first, second} = await call()
  const {id} = await engagement.rowOf(await engagement.add())
  await engagement.add({title: 'ยังเป็นร่าง'})
  await writeFixtureInTransaction(deps, (db) =>
    db.updateTable('finding').set({state: 'issued', issuedOn: '2026-12-01'}).where('id', '=', id).execute(),
  )
  const contact = await staff('control-contact', 'ผู้ประสานงาน', {unitId: engagement.agency})
  for (const who of [contact, secretary]) t.is(await readControlSection(who, first.own, 'findings'), undefined)
  t.is(await readControlSection(second.head, second.own, 'findings'), undefined)
  const path = `${first.own}/findings/${id}`
  t.is((await contact.client.get(path)).status, 404)
  t.notRegex((await submitControlForm(contact, path, {})).text, /ใบสำคัญ/)
  t.is((await submitControlForm(contact, path, controlRowInput)).status, 409)
  t.is((await readControlSection(first.head, first.own, 'findings')).entries.length, 1)
  t.regex((await first.head.client.get(path)).text, /ให้เรียกใบสำคัญและเรียกเงินคืน.*31\/0?3\/2570/s)
  await send(first.head, path, controlRowInput)
  t.is(await readControlSection(first.head, first.own, 'findings'), undefined)
})

for (const isSubmitted of [false, true])
  test(`the owner of a ${isSubmitted ? 'submitted' : 'draft'} row is told that its finding was withdrawn, and may keep the row`, async (t) => {
    const engagement = await setUpAuditInFieldwork(t)
    const {call, send, staff, deps, secretary} = await setUpInternalControlOffice(t, engagement)
    const {first, second} = await call()
    const {id} = await engagement.rowOf(await engagement.add())
    const setState = (state: 'issued' | 'withdrawn') =>
      writeFixtureInTransaction(deps, (db) =>
        db.updateTable('finding').set({state, issuedOn: '2026-12-01'}).where('id', '=', id).execute(),
      )
    await setState('issued')
    await first.write()
    await send(first.head, `${first.own}/findings/${id}`, controlRowInput)
    if (isSubmitted) await first.submit()
    const contact = await staff('control-contact', 'ผู้ประสานงาน', {unitId: engagement.agency})
    const isNotified = async (who = contact) => /ต้นเรื่องถูกถอน/.test((await who.client.get('/')).text)
    t.false(await isNotified())
    await setState('withdrawn')
    t.deepEqual([await isNotified(), await isNotified(second.head), await isNotified(secretary)], [true, false, false])
    const {text} = await contact.client.get(first.own)
    t.regex(text, /ต้นเรื่องถูกถอน/)
    t.notRegex(text, new RegExp(`ใบสำคัญ|${id}`))
    t.is((await submitControlForm(first.head, `${first.own}/submission`)).status, 409)
    const [other, row] = (await readControlSection(contact, first.own, 'rows')).entries
    const keep = row.ways.filter(Boolean).at(-1).href
    t.falsy(other.badge)
    t.is((await submitControlForm(second.head, keep)).status, 404)
    await send(contact, keep)
    t.false(await isNotified())
    t.is((await submitControlForm(contact, keep)).status, 409)
    t.is((await readControlSection(contact, first.own, 'rows')).entries.length, 2)
    if (!isSubmitted) await first.submit()
  })

test('the front office can record that the control report was signed on paper, and the yearly checklist links to the report for users who may read it', async (t) => {
  const {call, send, secretary, governor, staff, deps, id} = await setUpControlOfficeInDecember(t)
  const {report, reviewed, state} = await call()
  await reviewed()
  t.regex((await secretary.client.get(`${report}/print/1`)).text, /\(ร่าง\)/)
  const paper = await send(secretary, `${report}/proposal`)
  for (const form of [1, 4, 5]) t.notRegex((await secretary.client.get(`${report}/print/${form}`)).text, /\(ร่าง\)/)
  const pen = {outcome: 'sign', signer: governor.accountId, signedOn: '10/12/2569', version: '1'}
  const {client} = await staff('front-office', 'หน้าห้อง')
  await client.upload(`${paper}/paper`, pen, {field: 'scan', name: 'a.pdf', bytes: sampleFileBytes.pdf})
  t.is(await state(), 'ลงนามแล้ว')
  t.regex((await secretary.client.get(`${report}/print/1`)).text, /\(ผู้ว่า\).*10 ธันวาคม พ.ศ. 2569/s)
  const year = {unitId: id('จังหวัดมุกดาหาร'), kind: 'control', fiscalYear: 2569, copy: false} as const
  const duty = dutyPath(await transact(deps, secretary.caller, (tx) => openDutyYear(tx, deps, year)))
  t.true((await secretary.client.get(duty)).text.includes(`href="${report}"`))
  t.false((await (await staff('hr-officer', 'บุคคล')).client.get(duty)).text.includes(report))
})

test('a request for assessments for the wrong year can be withdrawn with its tasks, until an agency has begun', async (t) => {
  const {call, secretary, send} = await setUpControlOfficeInDecember(t)
  const {report, first} = await call('2568')
  t.regex((await secretary.client.get(report)).text, /\/withdrawal"/)
  t.is(await send(secretary, `${report}/withdrawal`), '/duties/control')
  t.is((await secretary.client.get(report)).status, 404)
  t.notRegex((await first.head.client.get('/')).text, /จัดทำและส่ง ปค.4 และ ปค.5/)

  const right = await call()
  await send(right.first.head, `${right.first.own}/components`, controlComponentsInput)
  t.notRegex((await secretary.client.get(right.report)).text, /\/withdrawal"/)
  t.is((await submitControlForm(secretary, `${right.report}/withdrawal`)).status, 409)
})

test('the secretary cannot open the form in which the auditors write their review', async (t) => {
  const {call, secretary, auditor} = await setUpControlOfficeInDecember(t)
  const form = `${(await call()).report}/review`
  t.deepEqual([(await auditor.client.get(form)).status, (await secretary.client.get(form)).status], [200, 403])
})

onceOf(test)(
  'the internal control certificate (form Por Kor 1) has no default verdict, and states how many agencies were never asked for an assessment',
  async (t) => {
    const {call, secretary} = await setUpControlOfficeInDecember(t)
    const {report, first, merge} = await call()
    await first.write()
    await first.submit()
    const {form} = await readControlPage(secretary, `${report}/merge`)
    t.falsy(form.fields.verdict.value)
    const input = {
      ...controlComponentsInput,
      addressee: 'ปลัด',
      rows: form.fields.rows.options[0].value,
      version: String(form.version),
    }
    t.regex((await secretary.client.post(`${report}/merge`, {...input, confirmed: ''})).text, /ยังไม่ได้เลือกผลการประเมิน/)
    await merge()
    t.regex((await secretary.client.get(`${report}/print/1`)).text, /ไม่ได้แจ้งให้ประเมิน \d+ หน่วยงาน/)
  },
)
