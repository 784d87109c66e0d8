// Issues the worked example's signed letter and prints the results as JSON.
// test/project/worked-example.http.test.ts runs this script in a copy of Mukda that has that letter.

import {setUpAuditOffice} from '../support/modules/audit/audit-office.ts'
import {sampleFileBytes} from '../support/services/files.ts'

const closing: (() => unknown)[] = []
const t = {teardown: (close: () => unknown) => closing.push(close), is() {}}
const {deps, auditor, governor} = await setUpAuditOffice(t as never)
const {client} = auditor
const {name} = governor.caller.actor
const lesson = {title: 'ดูใบเสร็จก่อน', words: 'ให้ตรวจใบเสร็จทุกครั้ง', learnedOn: '1/12/2569'}
await client.post('/audit/quality/lessons/new', lesson)
const record = (await client.getJson('/audit/quality/lessons')).json().items[0].href
const letter = `${record}/letter`

const stranger = (await governor.client.get(letter)).status
const draftNamesGovernor = (await client.get(letter)).text.includes(`(${name})`)
const {options, value: signer} = (await client.getJson(`${letter}/issue`)).json().form.fields.signer
const offered = options.map(({label}: {label: string}) => label === name)
const scan = {field: 'scan', name: 'ฉบับลงนาม.pdf', bytes: sampleFileBytes.pdf}
const signed = {signer, letter: 'มห 0017/ว 1', signedOn: '1/12/2569'}
const issued = (await client.upload(`${letter}/issue`, signed, scan)).status

await client.post(record, {...lesson, words: 'ข้อความใหม่', reason: 'ปรับปรุง', version: '1'})
const {text} = await client.get(`${letter}?digits=arabic`)
const printed = {
  number: text.includes(signed.letter),
  text: text.includes(lesson.words),
  scan: (await client.get(`${letter}?as=scan`)).status,
}
const word = (await client.get(`${letter}?as=word`)).status
const rows = await deps.db.selectFrom('signature').selectAll().execute()
const signatures = rows.map(({paperNumber, doneOn, capacity, signerId}) => ({
  paperNumber,
  doneOn,
  capacity,
  isGovernor: signerId === governor.accountId,
}))

const correction = {paperNumber: 'มห 0017/ว 2', reason: 'พิมพ์ผิด', version: String(rows[0]?.version)}
const {status} = await client.post(`/signatures/${rows[0]?.id}/correction`, correction)
const corrected = {status, number: (await client.get(`${letter}?digits=arabic`)).text.includes(correction.paperNumber)}
process.stdout.write(
  JSON.stringify({stranger, draftNamesGovernor, offered, issued, printed, word, signatures, corrected}),
)
for (const close of closing.reverse()) await close()
process.exit()
