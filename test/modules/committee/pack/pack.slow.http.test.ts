import test from 'ava'
import {runJobs} from '#services/jobs'
import type {Client} from '../../../support/app.ts'
import {downloadPdfPages} from '../../../support/formats/pdf.ts'
import {testIfLibreOfficeInstalled} from '../../../support/formats/word.ts'
import {
  attachItemEnclosures,
  buildWordUpload,
  findPrintedPageNumber,
  setUpMeetingWithEnclosures,
} from '../../../support/modules/committee/packs.ts'

const model = async (client: Client, path: string) => (await client.getJson(path)).json()

testIfLibreOfficeInstalled(test)('a Word file is converted for the pack, the item page and search', async (t) => {
  t.timeout(120_000)
  const {deps, secretary, member, recused, last, secret, pack} = await setUpMeetingWithEnclosures(t)
  deps.config.libreOffice = 'soffice'
  await attachItemEnclosures(t, secretary, last, await buildWordUpload('ร่าง.docx', 'ประกาศจังหวัดเรื่องการกำหนดรางวัล'))
  await attachItemEnclosures(t, secretary, secret, await buildWordUpload('ร่างลับ.docx', 'ร่างคำสั่งลงโทษ'))
  await runJobs(deps)
  t.is(findPrintedPageNumber(await downloadPdfPages(member.client, pack), 'การกำหนดรางวัล'), '13')
  t.like((await model(member.client, '/search?q=การกำหนดรางวัล')).groups, [{items: [{title: 'ร่าง'}]}])
  const {pdf} = (await model(member.client, secret)).papers[1]
  t.regex((await downloadPdfPages(member.client, pdf)).join(), /ลงโทษ/)
  t.is((await recused.client.get(pdf)).status, 404)
})
