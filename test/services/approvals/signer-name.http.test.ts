import test from 'ava'
import {accountById} from '#services/accounts'
import {runJobs, scheduleJob} from '#services/jobs'
import {identifySigner, listSigners, loadUnitHeadSigningPolicy} from '#services/signatures'
import {loadLastSignatureLines, signRequestOnScreen} from '../../support/services/paper-office.ts'
import {extractErrorFields, setUpPaperSigningOffice} from '../../support/services/pen-office.ts'
import {fetchPrintedDocumentText} from '../../support/services/wording.ts'

for (const foundBy of ['post', 'role'])
  test(`a governor identified by ${foundBy} is accepted as a signer only for dates before retirement`, async (t) => {
    const {deps, home, clerk, staff, governorId, waiting, record} = await setUpPaperSigningOffice(t)
    const account = foundBy === 'role' ? await staff('governor', 'นายวิชัย ใจดี', {officialId: governorId}) : null
    await deps.db.updateTable('official').set({retiresOn: '2027-01-12'}).where('id', '=', governorId).execute()
    const signerOn = async (day: string) => (await listSigners(deps, deps.db, {unitId: home, matter: ''}, day))[0]?.name
    t.is(await signerOn('2027-01-11'), 'นายวิชัย ใจดี')
    t.is(await signerOn('2027-01-12'), undefined)
    const request = await waiting()
    t.notRegex(await fetchPrintedDocumentText(clerk.client, `${request}/print`), /วิชัย/)
    const approved = {signer: account?.accountId ?? governorId, outcome: 'approve'}
    t.deepEqual(extractErrorFields(await record(request, {...approved, signedOn: '12/1/2570'})), ['signer'])
    t.is((await record(request, {...approved, signedOn: '11/1/2570'})).status, 303)
  })

test('a governor past the recorded retirement date cannot sign on screen, despite an active role, until the personnel file is corrected', async (t) => {
  const office = await setUpPaperSigningOffice(t)
  const {deps, staff, governorId, waiting} = office
  const governor = await staff('governor', 'นายวิชัย ใจดี', {officialId: governorId})
  const request = await waiting()
  const retire = (retiresOn: string) =>
    deps.db.updateTable('official').set({retiresOn}).where('id', '=', governorId).execute()
  await retire('2027-01-15')
  t.is((await signRequestOnScreen(office, governor, request, {outcome: 'approve'})).status, 403)
  const page = (await governor.client.getJson(request)).json()
  t.is(page.sign, null)
  t.regex(page.refused.text, /ต่อเวลาราชการ/)
  await retire('2027-01-16')
  t.is((await signRequestOnScreen(office, governor, request, {outcome: 'approve'})).status, 303)
})

test('an agency head’s name is rejected as a signer from the retirement date', async (t) => {
  const {deps, id, clerk, holder} = await setUpPaperSigningOffice(t)
  const treasury = id('สำนักงานคลังจังหวัดมุกดาหาร')
  const headId = await holder('สิทธิชัย', 'คลังจังหวัด', treasury)
  await deps.db.updateTable('official').set({retiresOn: '2027-01-12'}).where('id', '=', headId).execute()
  const typing = {...deps, actor: clerk.caller.actor}
  const power = await loadUnitHeadSigningPolicy(typing, treasury, 'purchase')
  t.like(await identifySigner(typing, power, 'นายสิทธิชัย ใจดี', '2027-01-11'), {holder: {officialId: headId}})
  t.like(await identifySigner(typing, power, 'นายสิทธิชัย ใจดี', '2027-01-12'), {
    problem: {key: 'paperRecord.signer.departed'},
  })
})

test('a renamed official signs with the new name, and earlier signatures keep the old name', async (t) => {
  const office = await setUpPaperSigningOffice(t)
  const {staff, governorId, waiting, record} = office
  const governor = await staff('governor', 'นายวิชัย ใจดี', {officialId: governorId})
  const hr = await staff('hr-head', 'ฝ่ายบุคคล')
  const before = await waiting()
  await signRequestOnScreen(office, governor, before, {outcome: 'approve'})
  const renamed = await hr.client.post(`/personnel/officials/${governorId}/entries/name`, {
    ...{formerTitle: 'นาย', formerFirstName: 'วิชัย', formerSurname: 'ใจดี', nameCause: 'choice'},
    ...{newTitle: 'นาย', newFirstName: 'วิชัย', newSurname: 'รักไทย', validFrom: '15/1/2570'},
  })
  t.is(renamed.status, 303)
  const recordedLate = await waiting()
  await record(recordedLate, {signer: governor.accountId, outcome: 'approve', signedOn: '14/1/2570'})
  const after = await waiting()
  await signRequestOnScreen(office, governor, after, {outcome: 'approve'})
  const names = await Array.fromAsync(
    [before, recordedLate, after],
    async (each) => (await loadLastSignatureLines(office, each))[0],
  )
  t.deepEqual(names, ['(นายวิชัย ใจดี)', '(นายวิชัย ใจดี)', '(นายวิชัย รักไทย)'])
})

test('an account takes its personnel file’s name after the upgrade job runs, and when it is linked to a file', async (t) => {
  const {deps, staff, clerk, governorId, chiefId} = await setUpPaperSigningOffice(t)
  const {client: admin} = await staff('administrator', 'ผู้ดูแล', {unitId: null})
  const outdated = await staff(null, 'ชื่อเดิม', {officialId: governorId})
  const nameOf = async ({accountId}: typeof clerk) => (await accountById(deps.db, accountId))?.name
  await scheduleJob(deps.db, {kind: 'identity.update-names', runAt: deps.clock.now()})
  await runJobs(deps)
  t.deepEqual([await nameOf(outdated), await nameOf(clerk)], ['นายวิชัย ใจดี', 'เสมียนตรา'])
  const account = `/accounts/${clerk.accountId}`
  t.is((await admin.post(account, {name: 'ชื่ออื่น', version: '1'})).status, 303)
  await admin.post(`${account}/person`, {officialId: chiefId})
  t.is(await nameOf(clerk), 'นายสมศรี ใจดี')
})
