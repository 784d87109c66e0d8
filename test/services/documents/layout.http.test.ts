import {writeFileSync} from 'node:fs'
import {join} from 'node:path'
import test, {type ExecutionContext} from 'ava'
import {dispatchPath} from '#services/dispatch'
import {emblemPath} from '#services/documents/paths.ts'
import {changeSettings} from '#services/settings'
import {downloadBytes} from '../../support/formats/pdf.ts'
import {readWordXml} from '../../support/formats/word.ts'
import {idFromPath, readPageJson} from '../../support/modules/audit/audit-plans.ts'
import {planEngagement, setUpEngagementWithUsers, today} from '../../support/modules/audit/engagement-walk.ts'
import {writeFixtureInTransaction} from '../../support/modules/audit/findings.ts'
import {sampleFileBytes} from '../../support/services/files.ts'
import {startTestMailServer} from '../../support/services/smtp.ts'
import {fetchPrintedDocumentText} from '../../support/services/wording.ts'
import {isWindows, tempFolder} from '../../support/system/folder.ts'

const withShell = isWindows ? test.skip : test
const picture = (bytes: Buffer) => ({field: 'picture', name: 'ครุฑ.png', bytes})

async function draftNotice(t: ExecutionContext) {
  const office = await setUpEngagementWithUsers(t)
  await planEngagement(t, office)
  const {deps, chief, engagement, people} = office
  const {client} = chief
  async function issue() {
    const {action, form} = await readPageJson(chief, `${engagement}/notice`)
    t.is((await client.post(action, {onDay: today, letter: 'มห 0017.6/1', version: String(form.version)})).status, 303)
  }
  const mailForm = dispatchPath({subject: 'Engagement', id: idFromPath(engagement)}, 'notice')
  return {deps, client, admin: people.administrator.client, issue, mailForm, print: `${engagement}/notice/print`}
}

test('a draft is marked as a draft in print and in Word, but the copy for signing and the archived copy are not', async (t) => {
  const {client, print, issue} = await draftNotice(t)
  t.regex((await client.get(print)).text, /ฉบับสำหรับลงนาม.*\(ร่าง\)/s)
  t.regex(await readWordXml(await downloadBytes(client, `${print}?as=word`)), /\(ร่าง\)/)
  t.notRegex(await fetchPrintedDocumentText(client, `${print}?copy=clean`), /\(ร่าง\)/)
  await issue()
  t.notRegex((await client.get(print)).text, /ฉบับสำหรับลงนาม|\(ร่าง\)/)
})

test('the administrator can upload an emblem, and an issued letter keeps it after the office switches back to a blank space', async (t) => {
  const {client, admin, print, issue} = await draftNotice(t)
  const hasEmblem = async () => (await client.get(print)).text.includes('src="data:image/png')
  t.is((await client.upload(emblemPath, {}, picture(sampleFileBytes.png))).status, 403)
  t.is((await admin.post(emblemPath, {})).status, 422)
  for (const bytes of [sampleFileBytes.pdf, sampleFileBytes.jpeg, sampleFileBytes.png.subarray(0, 50)])
    t.is((await admin.upload(emblemPath, {}, picture(bytes))).status, 422)
  t.is((await admin.upload(emblemPath, {}, picture(sampleFileBytes.png))).status, 303)
  t.true(await hasEmblem())
  const form = (await admin.get(emblemPath)).text
  t.regex(form, /<img class="emblem"/)
  t.regex(form, /300 กิโลไบต์/)
  t.notRegex(form, /data-megabytes/)
  t.is((await admin.post(emblemPath, {keepGap: 'on'})).status, 303)
  t.false(await hasEmblem())

  await admin.upload(emblemPath, {}, picture(sampleFileBytes.png))
  await issue()
  await admin.post(emblemPath, {keepGap: 'on'})
  t.true(await hasEmblem())
  t.regex(await readWordXml(await downloadBytes(client, `${print}?as=word`)), /ตราครุฑ/)
  t.regex((await admin.get('/trail?subject=Emblem&id=office')).text, /เปลี่ยนตราครุฑบนเอกสาร/)
})

test('the setting for Thai digits applies to print and mail, and a reader can ask for Arabic digits', async (t) => {
  const {deps, client, print, issue, mailForm} = await draftNotice(t)
  await writeFixtureInTransaction(deps, (_, tx) => changeSettings(tx, 'ตั้งค่า', {'office.thaiDigits': 'on'}))
  await issue()
  t.regex((await client.get(print)).text, /digits(=|&#x3D;)arabic.*มห ๐๐๑๗.๖\/๑/s)
  t.regex(await fetchPrintedDocumentText(client, `${print}?digits=arabic`), /มห 0017.6\/1/)
  const smtp = await startTestMailServer(t, deps)
  t.is((await client.post(mailForm, {addresses: 'a@example.go.th'})).status, 303)
  const [mail] = await smtp.deliver()
  t.regex(await readWordXml(mail?.attachments[0]?.content ?? Buffer.of()), /๐๐๑๗.๖\/๑/)
})

for (const [atIssue, later, number] of [
  ['off', 'on', /0017.6\/1/],
  ['on', 'off', /๐๐๑๗.๖\/๑/],
] as const)
  test(`an issued letter keeps its digit style when the Thai digits setting is switched ${later} later on the same day`, async (t) => {
    const {deps, client, print, issue, mailForm} = await draftNotice(t)
    const setDigits = (value: 'on' | 'off') =>
      writeFixtureInTransaction(deps, (_, tx) => changeSettings(tx, 'ตั้งค่า', {'office.thaiDigits': value}))
    if (atIssue === 'on') await setDigits(atIssue)
    await issue()
    await setDigits(later)
    t.regex(await fetchPrintedDocumentText(client, print), number)
    const smtp = await startTestMailServer(t, deps)
    await client.post(mailForm, {addresses: 'a@example.go.th'})
    const [mail] = await smtp.deliver()
    t.regex(await readWordXml(mail?.attachments[0]?.content ?? Buffer.of()), number)
  })

withShell('a letter is emailed as a PDF if the converter works, and otherwise as a Word file', async (t) => {
  const {deps, client, issue, mailForm} = await draftNotice(t)
  await issue()
  const smtp = await startTestMailServer(t, deps)
  const converter = join(tempFolder(t), 'converter')
  writeFileSync(`${converter}.pdf`, sampleFileBytes.pdf)
  writeFileSync(converter, '#!/bin/sh\ncp "$0.pdf" Writer.pdf\n', {mode: 0o755})
  async function mailedWith(command: string) {
    deps.config.libreOffice = command
    t.is((await client.post(mailForm, {addresses: 'a@example.go.th'})).status, 303)
    return (await smtp.deliver()).at(-1)?.attachments[0]?.filename ?? ''
  }
  t.regex(await mailedWith(converter), /\.pdf$/)
  t.is((await client.post(mailForm, {addresses: 'no address'})).status, 422)
  t.regex(await mailedWith(`${converter}-missing`), /\.docx$/)
})
