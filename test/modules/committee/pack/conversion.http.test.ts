import {writeFileSync} from 'node:fs'
import {join} from 'node:path'
import test, {type ExecutionContext} from 'ava'
import type {Deps} from '#core'
import {runHealthChecks} from '#services/health'
import {runJobs, scheduleJob} from '#services/jobs'
import type {Client} from '../../../support/app.ts'
import {buildOdtWithLinkedBackground} from '../../../support/formats/linked-files.ts'
import {buildOneColumnWorkbook, dateCellWithFormat} from '../../../support/formats/office.ts'
import {buildTestPdf, downloadPdfPages} from '../../../support/formats/pdf.ts'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {attachItemEnclosures, setUpMeetingWithEnclosures} from '../../../support/modules/committee/packs.ts'
import {isWindows, tempFolder} from '../../../support/system/folder.ts'

const withShell = isWindows ? test.skip : test
const model = async (client: Client, path: string) => (await client.getJson(path)).json()
const table = {field: 'files', name: 'งบ.xlsx', bytes: buildOneColumnWorkbook([dateCellWithFormat('d/m/yyyy')])}

/** Creates a fake LibreOffice script that outputs a PDF containing `text` and then runs the shell command `ending`. */
async function printing(t: ExecutionContext, text: string, ending = '') {
  const command = join(tempFolder(t), 'soffice')
  writeFileSync(`${command}.pdf`, await buildTestPdf([text]))
  writeFileSync(command, `#!/bin/sh\ncp "$0.pdf" Calc.pdf\n${ending}`, {mode: 0o755})
  return command
}

/** Runs the pending conversion retries now. With `isUpgrade`, it converts every file again. */
async function retry(deps: Deps, isUpgrade = false) {
  const due = deps.db.updateTable('fileRendition').set({retryAt: deps.clock.now()})
  await (isUpgrade ? due : due.where('retryAt', 'is not', null)).execute()
  await scheduleJob(deps.db, {kind: 'committee.read-enclosures'})
  await runJobs(deps)
}

withShell(
  'conversion is retried while the required LibreOffice component is missing, and members are notified once it succeeds',
  async (t) => {
    const {deps, secretary, member, meeting, last, pack} = await setUpMeetingWithEnclosures(t)
    const health = async () => (await runHealthChecks(deps)).find(({name}) => name === 'libreoffice')
    const asWriter = "echo '/Creator<FEFF005700720069007400650072> %%EOF' >> Calc.pdf"
    deps.config.libreOffice = await printing(t, 'nonsense', asWriter)
    t.like(await health(), {ok: false, pending: true})
    await attachItemEnclosures(t, secretary, last, table)
    for (let round = 0; round < 3; round += 1) await retry(deps)
    t.like(await health(), {ok: false, pending: false})
    t.regex((await model(member.client, last)).papers[1].notShown, /จะลองใหม่/)
    const planned = deps.db.selectFrom('job').select('state').where('slot', '=', 'committee.read-enclosures')
    t.deepEqual((await planned.executeTakeFirst())?.state, 'waiting')

    deps.config.libreOffice = await printing(t, 'ยอดรวม')
    t.regex((await downloadPdfPages(member.client, pack)).join(), /จัดทำครั้งที่ 2.*ยังแปลงไม่เสร็จ\sแนบอยู่ในไฟล์นี้/s)
    await retry(deps)
    t.regex((await downloadPdfPages(member.client, pack)).join(), /จัดทำครั้งที่ 3.*ยอดรวม/s)
    t.regex((await model(member.client, meeting)).unseen.items.at(-1).text, /ระบบแปลงไฟล์เอกสาร/)
    t.is((await model(member.client, '/search?q=ยอดรวม')).groups.length, 1)
  },
)

withShell('an interrupted conversion is attempted three times', async (t) => {
  const {deps, secretary, member, last, pack} = await setUpMeetingWithEnclosures(t)
  deps.config.libreOffice = await printing(t, 'half', 'kill $$')
  await attachItemEnclosures(t, secretary, last, table)
  await retry(deps)
  t.regex((await model(member.client, last)).papers[1].notShown, /จะลองใหม่/)
  await retry(deps)
  t.regex((await downloadPdfPages(member.client, pack)).join(), /แสดงให้ตรงกับต้นฉบับไม่ได้\sแนบอยู่ในไฟล์นี้/)
})

test('a file with a linked picture is attached unconverted, and the secretary is told what to do', async (t) => {
  const {deps, secretary, member, last, pack} = await setUpMeetingWithEnclosures(t)
  deps.config.libreOffice = 'no-such-libreoffice'
  const file = {field: 'files', name: 'ตรา.odt', bytes: await buildOdtWithLinkedBackground('../emblem.png')}
  const sent = await secretary.upload(`${last}/papers`, {}, file)
  const page = await secretary.as(`${secretary.cookie}; ${sent.headers.get('set-cookie')?.split(';')[0]}`).get(last)
  t.regex(page.text, /“ตรา\.odt” ไว้ในเล่ม เนื่องจากเชื่อมโยงกับรูปภาพ.*โปรดฝังรูปภาพ/)
  t.regex((await model(member.client, last)).papers[1].notShown, /ข้อมูลภายนอก/)
  t.regex((await downloadPdfPages(member.client, pack)).join(), /เชื่อมโยงเนื้อหานอกไฟล์\sแนบอยู่ในไฟล์นี้/)
})

withShell('files converted by an earlier release are converted again, unless the meeting is over', async (t) => {
  const {deps, secretary, member, meeting, secret, pack} = await setUpMeetingWithEnclosures(t)
  deps.config.libreOffice = await printing(t, 'nonsense')
  await attachItemEnclosures(t, secretary, secret, table)
  deps.config.libreOffice = await printing(t, 'ยอดรวม')
  await retry(deps, true)
  t.regex((await downloadPdfPages(member.client, pack)).join(), /จัดทำครั้งที่ 3.*ยอดรวม/s)
  t.notRegex(JSON.stringify(await deps.db.selectFrom('fileRendition').selectAll().execute()), /ยอดรวม/)
  const {pdf} = (await model(secretary, secret)).papers[1]
  await postAcceptedForm(t, secretary, `${meeting}/cancellation`, {reason: 'ประธานติดราชการ', version: '2'})
  deps.config.libreOffice = await printing(t, 'later')
  await retry(deps, true)
  t.regex((await downloadPdfPages(secretary, pdf)).join(), /ยอดรวม/)
})
