// Exercises the pages of the worked example's `Lesson` entity and prints the results as JSON.
// test/project/worked-example.http.test.ts runs this script in a copy of Mukda that has that entity.

import {parseSheet} from '../support/formats/sheet.ts'
import {setUpAuditOffice} from '../support/modules/audit/audit-office.ts'

const closing: (() => unknown)[] = []
const t = {teardown: (close: () => unknown) => closing.push(close), is() {}}
const {auditor, governor} = await setUpAuditOffice(t as never)
const at = '/audit/quality/lessons'
const lesson = {title: 'ดูใบเสร็จก่อน', words: 'ทุกครั้ง', learnedOn: '1/12/2569', reason: 'พิมพ์ตก'}

const strangers = [(await governor.client.get(at)).status, (await governor.client.post(`${at}/new`, lesson)).status]
const refused = (await auditor.client.post(`${at}/new`, {})).status
const added = (await auditor.client.post(`${at}/new`, lesson)).status
const {items} = (await auditor.client.getJson(at)).json()
const one = items[0].href
const title = 'ดูใบเสร็จก่อนเสมอ'
const changed = (await auditor.client.post(one, {...lesson, title, version: '1'})).status
const late = (await auditor.client.post(one, {...lesson, version: '1'})).status
const page = (await auditor.client.get(one)).text.includes(title)
const events = (await auditor.client.getJson('/trail?subject=Lesson')).json().items
const history = await Promise.all(
  events.map(async ({what, href}: {what: string; href: string}) => {
    const {changes} = (await auditor.client.getJson(href)).json()
    return [what, ...changes.map(({label, before, after}: Record<string, string>) => `${label}: ${before} → ${after}`)]
  }),
)
const file = await fetch(`${auditor.client.url}${at}/export.xlsx`, {headers: {cookie: auditor.client.cookie ?? ''}})
const exported = (await parseSheet(new Uint8Array(await file.arrayBuffer()))).rows.map(({cells}) => cells)
strangers.push((await governor.client.get(`${at}/export.xlsx`)).status)
const withdraw = async (reason: string, version: string) =>
  (await auditor.client.post(`${one}/withdrawal`, {reason, version})).status
const statuses = [await withdraw('', '2'), await withdraw('บันทึกซ้ำ', '2'), await withdraw('อีกครั้ง', '3')]
const latest = (await auditor.client.getJson(`/trail?subject=Lesson&id=${one.split('/').at(-1)}`)).json().items
const reasons = await Promise.all(
  ['บันทึกซ้ำ', lesson.reason].map(async (reason, index) =>
    (await auditor.client.get(latest[index].href)).text.includes(reason),
  ),
)
const withdrawal = {statuses, listed: (await auditor.client.getJson(at)).json().items.length, reasons}
for (let more = 0; more < 51; more += 1) await auditor.client.post(`${at}/new`, lesson)
const first = (await auditor.client.getJson(at)).json()
const last = (await auditor.client.getJson(first.pager.next)).json()
const pages = [first.items.length, last.items.length, last.items[0].cells[1].text, last.pager.next]
process.stdout.write(
  JSON.stringify({strangers, refused, added, changed, late, page, withdrawal, history, exported, pages}),
)
for (const close of closing.reverse()) await close()
process.exit()
