import test from 'ava'
import {runJobs} from '#services/jobs'
import type {Client} from '../../../support/app.ts'
import {
  buildOneColumnWorkbook,
  buildWordFileWithTrackedChange,
  dateCellWithFormat,
} from '../../../support/formats/office.ts'
import {testIfLibreOfficeInstalled} from '../../../support/formats/word.ts'
import {agendaItemInput, postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {attachItemEnclosures, setUpMeetingWithEnclosures} from '../../../support/modules/committee/packs.ts'

const model = async (client: Client, path: string) => (await client.getJson(path)).json()
const table = {field: 'files', name: 'งบ.xlsx', bytes: buildOneColumnWorkbook([dateCellWithFormat('d/m/yyyy')])}

testIfLibreOfficeInstalled(test)(
  'the upload and invitation pages name the files that cannot be displayed, and link to converted pages',
  async (t) => {
    t.timeout(240_000)
    const {deps, secretary, committeeId} = await setUpMeetingWithEnclosures(t)
    deps.config.libreOffice = 'soffice'
    const meeting = await postAcceptedForm(t, secretary, '/meetings', {
      committeeId,
      heldOn: '25/2/2570',
      startsAt: '09:30',
      place: 'ก',
    })
    const item = await postAcceptedForm(t, secretary, `${meeting}/items`, agendaItemInput({title: 'งบประมาณ'}))
    t.is((await model(secretary, `${meeting}/notice`)).callout.tone, 'info', 'no enclosure is warned of')
    const sent = await secretary.upload(
      `${item}/papers`,
      {},
      {...table, name: 'ร่าง.docx', bytes: await buildWordFileWithTrackedChange()},
    )
    const page = await secretary.as(`${secretary.cookie}; ${sent.headers.get('set-cookie')?.split(';')[0]}`).get(item)
    t.regex(page.text, /ระบบแสดง “ร่าง\.docx” ให้ตรงกับต้นฉบับไม่ได้/)
    const narrow = {...table, bytes: buildOneColumnWorkbook([dateCellWithFormat('#,##0.00')], 4)}
    await attachItemEnclosures(t, secretary, item, narrow, {
      ...table,
      name: 'เก่า.xls',
      bytes: buildOneColumnWorkbook([dateCellWithFormat('0')], 40, 'xls'),
    })
    await runJobs(deps)
    const {text} = await secretary.get(`${meeting}/notice`)
    t.regex(text, /ร่าง\.docx \(แสดงให้ตรง.*งบ\.xlsx \(แสดงให้ตรง.*#paper-\w+">4\.1-3 เก่า\.xls \(แปลงแล้ว/s)
  },
)
