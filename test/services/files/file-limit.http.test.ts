import test from 'ava'
import {readViews, viewsFolder} from '#web/rendering/read-views.ts'
import {serve} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {setUpAuditOffice} from '../../support/modules/audit/audit-office.ts'
import {listHtmlValidationErrors} from '../../support/pages/html.ts'
import {createTestPerson} from '../../support/people.ts'

const evidence = '/audit/quality/standards/7.2/evidence/new'
const textOf = (html: string) => /<p [^>]*id="f-files-limit">(.*?)<\/p>/.exec(html)?.[1]?.replace(/<[^>]*>/g, '')

test('an attachment field shows the office’s size limit before a file is chosen', async (t) => {
  const {deps, chief} = await setUpAuditOffice(t)
  const page = (await chief.client.get(evidence)).text
  t.is(textOf(page), 'ไฟล์ละไม่เกิน 25 MB ครั้งละไม่เกิน 20 ไฟล์')
  t.deepEqual(await listHtmlValidationErrors(page), [])
  const admin = (await serve(t, deps)).as((await createTestPerson(deps, {roles: ['administrator']})).cookie)
  await admin.post('/settings/files.megabytes', {value: '10', reason: 'เครือข่ายช้า'})
  t.is(textOf((await chief.client.get(`${evidence}?lang=en`)).text), 'Up to 10 MB per file and 20 files at a time')
})

test('only the shared partial contains a file input, so every file input shows its limit', (t) => {
  const views = [...readViews(viewsFolder)].filter(([, source]) => source.includes('type="file"'))
  t.deepEqual(
    views.map(([name]) => name),
    ['partials/form/file'],
  )
})

onceOf(test)(
  'without JavaScript, a form rejected for too large or too many files keeps the entered text',
  async (t) => {
    const {deps, chief} = await setUpAuditOffice(t)
    const sent = async (files: Blob[]) => {
      const body = new FormData()
      for (const [at, file] of files.entries()) body.append('files', file, `ภาพ${at + 1}.pdf`)
      body.append('words', 'กฎบัตรที่ลงนามแล้ว')
      const {url, cookie} = chief.client
      const answer = await fetch(url + evidence, {method: 'POST', body, headers: {origin: url, cookie: cookie ?? ''}})
      const text = await answer.text()
      t.is(answer.status, 413)
      t.true(text.includes('กฎบัตรที่ลงนามแล้ว</textarea>'))
      return /id="f-files-error">.*?<span>(.*?)<\/span>/s.exec(text)?.[1] ?? ''
    }
    t.regex(await sent([new Blob(['%PDF-1.4']), new Blob([new Uint8Array(65 * 1024 * 1024)])]), /“ภาพ2\.pdf” ใหญ่เกิน/)
    t.regex(await sent(Array.from({length: 21}, () => new Blob(['%PDF-1.4']))), /20 ไฟล์.*ภาพ21\.pdf/)
    t.deepEqual(await deps.db.selectFrom('file').select('id').execute(), [])
  },
)
