import test from 'ava'
import type {Client} from '../../../support/app.ts'
import {buildPdfUpload, downloadPdfPages} from '../../../support/formats/pdf.ts'
import {postAcceptedForm} from '../../../support/modules/committee/meetings.ts'
import {
  attachItemEnclosures,
  buildWordUpload,
  setUpMeetingWithEnclosures,
} from '../../../support/modules/committee/packs.ts'

const readerPaths = async (client: Client, item: string): Promise<string[]> =>
  (await client.getJson(item)).json().papers.map(({reader}: {reader: string}) => reader)

test.serial(
  'an enclosure’s title opens its text, with the original one tap away and for a page without text',
  async (t) => {
    t.timeout(180_000)
    const {secretary, member, meeting, first, last} = await setUpMeetingWithEnclosures(t)
    const uploads = [
      await buildPdfUpload('ผสม.pdf', '<b>คำนำ</b>', ''),
      await buildPdfUpload('สแกน.pdf', ''),
      await buildWordUpload('ร่าง.docx', 'ร่างประกาศจังหวัด'),
    ]
    await attachItemEnclosures(t, secretary, first, uploads)
    const [plain = '', mixed = '', scan = '', word = ''] = await readerPaths(member.client, first)
    const open = async (path: string) => (await member.client.get(path)).text
    for (const page of [meeting, first]) t.true((await open(page)).includes(`<a href="${plain}">`))
    t.regex(await open(plain), /ตารางน้ำหนักคะแนน.*เกณฑ์สมรรถนะ.*\?original/s)
    t.notRegex(await open(plain), /data-pdf|data-stamp/)
    t.regex(await open(`${plain}?original`), /data-pdf.*data-number="1".*data-number="2"/s)
    t.regex(await open(mixed), /&lt;b&gt;คำนำ.*แสดงตามต้นฉบับ.*data-number="2"/s)
    t.notRegex(await open(mixed), /data-number="1"/)
    t.regex(await open(scan), /อ่านเป็นข้อความไม่ได้.*data-number="1"/s)
    t.regex(await open(word), /ร่างประกาศจังหวัด/)

    t.is((await member.client.get(plain.replace(first, last))).status, 404)
    const corrected = {...(await buildPdfUpload('ใหม่.pdf', 'ฉบับแก้ไข')), field: 'file'}
    await secretary.upload(plain.replace(/text$/, 'replacement'), {}, [corrected])
    const latest = (await member.client.get(plain)).location ?? ''
    t.regex(await open(latest), /ฉบับแก้ไข/)
    await postAcceptedForm(t, secretary, latest.replace(/text$/, 'removal'))
    t.is((await member.client.get(latest)).status, 404)
  },
)

test.serial(
  'a secret enclosure has the pack’s stamp and copy number, is logged at each reading, and is closed to the recused',
  async (t) => {
    t.timeout(180_000)
    const {deps, secretary, chair, member, recused, secret, pack} = await setUpMeetingWithEnclosures(t)
    const [path = ''] = await readerPaths(member.client, secret)
    t.is((await recused.client.get(path)).status, 404)
    for (const [{client, name}, number] of [
      [member, 1],
      [chair, 2],
      [member, 1],
    ] as const) {
      const {text, headers} = await client.get(path)
      t.regex(text, /พยานปากเอก/)
      t.is(text.split(`ฉบับที่ ${number} ${name}</p>`).length, 4, 'each page is stamped')
      t.is(headers.get('cache-control'), 'no-store')
    }
    t.regex((await secretary.get(path)).text, /ฉบับฝ่ายเลขานุการ/)
    t.is(
      (await deps.db.selectFrom('event').select('id').where('type', '=', 'files.file.downloaded').execute()).length,
      4,
    )
    t.regex((await downloadPdfPages(chair.client, pack)).join().replaceAll(/\s/g, ''), /ฉบับที่2/)
    const copies = await deps.db.selectFrom('itemCopy').select('memberName').orderBy('number').execute()
    t.deepEqual(copies, [{memberName: member.name}, {memberName: chair.name}])

    await deps.db.deleteFrom('fileChunk').execute()
    t.notRegex((await member.client.get(path)).text, /พยานปากเอก/, 'no text outlasts the file')
  },
)
