import test, {type ExecutionContext} from 'ava'
import type {Role} from '#core'
import {serve, testDeps} from '../../support/app.ts'
import {postAcceptedForm} from '../../support/modules/committee/meetings.ts'
import {insertOfficialFromForm} from '../../support/modules/personnel/official-form.ts'
import {treasuryOfficeName} from '../../support/modules/personnel/personnel-file.ts'
import {insertExampleUnits} from '../../support/modules/personnel/province.ts'
import {createTestPerson} from '../../support/people.ts'
import {buildNamedPdfUpload, isTextStoredUnencrypted} from '../../support/services/stored-files.ts'

async function register(t: ExecutionContext) {
  const deps = await testDeps(t)
  const {id, units} = await insertExampleUnits(deps)
  const nobody = await serve(t, deps)
  const holder = (role: Role) => createTestPerson(deps, {roles: [role], unitId: units[0]?.provinceId ?? ''})
  const hr = nobody.as((await holder('hr-head')).cookie)
  return {deps, holder, hr, official: await insertOfficialFromForm(deps, 1, id(treasuryOfficeName))}
}

const draft = {kind: 'salary', subject: 'เลื่อนเงินเดือน', effectiveOn: '1/4/2570'}

test('the scans of a secret order are encrypted, including scans attached before the order became secret', async (t) => {
  const {deps, hr} = await register(t)
  const order = await postAcceptedForm(t, hr, '/personnel/orders', draft)
  await hr.upload(`${order}/scans`, {}, buildNamedPdfUpload('สำเนา ก่อน.pdf', 'file'))
  t.true(await isTextStoredUnencrypted(deps, 'สำเนา'))
  await postAcceptedForm(t, hr, `${order}/heading`, {...draft, secret: 'yes', version: '1'})
  t.false(await isTextStoredUnencrypted(deps, 'สำเนา'))
  await hr.upload(`${order}/scans`, {}, buildNamedPdfUpload('สำเนา หลัง.pdf', 'file'))
  t.false(await isTextStoredUnencrypted(deps, 'สำเนา'))
  const {files, history} = (await hr.getJson(order)).json()
  t.like(files, [{name: 'สำเนา ก่อน.pdf'}, {name: 'สำเนา หลัง.pdf'}])
  t.notRegex(JSON.stringify(history), /\.pdf/)
})

test('correcting an existing order to mark it as secret encrypts its scans', async (t) => {
  const {deps, hr, official} = await register(t)
  const paper = {issuer: 'กระทรวงมหาดไทย', number: '12/2570', orderedOn: '5/1/2570', signedByName: 'นายปลัด กระทรวง'}
  const heading = {...draft, ...paper, signedByPost: 'ปลัดกระทรวงมหาดไทย'}
  const order = await postAcceptedForm(t, hr, '/personnel/orders/recorded', heading)
  await postAcceptedForm(t, hr, `${order}/lines`, {
    officialId: official.id,
    toSalary: '41,230',
    unusualConfirmed: 'yes',
  })
  await hr.upload(`${order}/scans`, {}, buildNamedPdfUpload('สำเนา.pdf', 'file'))
  const seen = async () => {
    const {version} = await deps.db.selectFrom('personnelOrder').select('version').executeTakeFirstOrThrow()
    return {version: String(version)}
  }
  await postAcceptedForm(t, hr, `${order}/enforcement`, await seen())
  await postAcceptedForm(t, hr, `${order}/correction`, {
    ...heading,
    ...(await seen()),
    secret: 'yes',
    reason: 'ต้นฉบับประทับลับ',
  })
  t.false(await isTextStoredUnencrypted(deps, 'สำเนา'))
})

test('the scan of a secret order’s approval request that was signed on paper is encrypted', async (t) => {
  const {deps, holder, hr, official} = await register(t)
  const governor = await holder('governor')
  const front = hr.as((await holder('front-office')).cookie)
  const order = await postAcceptedForm(t, hr, '/personnel/orders', {...draft, secret: 'yes'})
  await postAcceptedForm(t, hr, `${order}/lines`, {
    officialId: official.id,
    toSalary: '41,230',
    unusualConfirmed: 'yes',
  })
  const paper = await postAcceptedForm(t, hr, `${order}/proposal`, {route: 'governor'})
  const signed = {signer: governor.accountId, outcome: 'approve', signedOn: '15/1/2570', version: '1'}
  t.is((await front.upload(`${paper}/paper`, signed, buildNamedPdfUpload('ใบสั่งการ.pdf', 'scan'))).status, 303)
  t.false(await isTextStoredUnencrypted(deps, 'ใบสั่งการ'))
})

test('evidence sent with a correction request is attached to the resulting personnel file entry, but not to an entry of another type', async (t) => {
  const {deps, hr, official} = await register(t)
  const owner = hr.as((await createTestPerson(deps, {officialId: official.id})).cookie)
  const file = `/personnel/officials/${official.id}`
  const degree = {educationLevel: 'bachelor', degree: 'นิติศาสตรบัณฑิต', institution: 'มหาวิทยาลัย'}
  const answered = async (about: string, name: string, fields: Record<string, string>) => {
    const sent = await owner.upload(
      `${file}/correction-requests/${about}`,
      {...fields, request: 'ขอเพิ่ม'},
      buildNamedPdfUpload(name, 'document'),
    )
    t.is(sent.status, 303)
    const {id} = await deps.db
      .selectFrom('correctionRequest')
      .select('id')
      .orderBy('id', 'desc')
      .executeTakeFirstOrThrow()
    await postAcceptedForm(t, hr, `${file}/entries/education?request=${id}`, degree)
    return (await hr.get(`${file}/entries/education`)).text
  }
  t.regex(await answered('education', 'ปริญญาบัตร.pdf', degree), /ปริญญาบัตร\.pdf/)
  t.false(await isTextStoredUnencrypted(deps, 'ปริญญาบัตร'))
  t.notRegex(await answered('file', 'บัตรประชาชน.pdf', {}), /บัตรประชาชน\.pdf/)
})

test('the scan of an approval request that was returned on paper is encrypted when its order becomes secret', async (t) => {
  const {deps, holder, hr, official} = await register(t)
  const governor = await holder('governor')
  const front = hr.as((await holder('front-office')).cookie)
  const order = await postAcceptedForm(t, hr, '/personnel/orders', draft)
  await postAcceptedForm(t, hr, `${order}/lines`, {
    officialId: official.id,
    toSalary: '41,230',
    unusualConfirmed: 'yes',
  })
  const paper = await postAcceptedForm(t, hr, `${order}/proposal`, {route: 'governor'})
  const returned = {
    signer: governor.accountId,
    outcome: 'return',
    returnTo: '0',
    words: 'ให้เป็นลับ',
    signedOn: '15/1/2570',
    version: '1',
  }
  t.is((await front.upload(`${paper}/paper`, returned, buildNamedPdfUpload('ใบสั่งการ.pdf', 'scan'))).status, 303)
  t.true(await isTextStoredUnencrypted(deps, 'ใบสั่งการ'))
  const {version} = await deps.db.selectFrom('personnelOrder').select('version').executeTakeFirstOrThrow()
  await postAcceptedForm(t, hr, `${order}/heading`, {...draft, secret: 'yes', version: String(version)})
  t.false(await isTextStoredUnencrypted(deps, 'ใบสั่งการ'))
})
