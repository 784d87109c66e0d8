import test from 'ava'
import {resolveOfficialSex} from '#modules/personnel/official/sex.ts'
import {readWholeFile} from '#services/files'
import {
  newOfficialInput,
  postOfficialCorrection,
  readCorrectionFormValues,
} from '../../../../support/modules/personnel/official-form.ts'
import {listStatusOrHtmlErrors, setUpStaffListOffice} from '../../../../support/modules/personnel/roster.ts'
import {sampleFileBytes} from '../../../../support/services/files.ts'

const officials = '/personnel/officials'

/** Returns the sample PNG with an extra chunk inserted after its header. */
function pngWith(name: string, content: Buffer): Buffer {
  const length = Buffer.alloc(4)
  length.writeUInt32BE(content.length)
  const chunk = [length, Buffer.from(name), content, Buffer.alloc(4)]
  return Buffer.concat([sampleFileBytes.png.subarray(0, 33), ...chunk, sampleFileBytes.png.subarray(33)])
}

const photo = (bytes: Buffer) => ({field: 'photo', name: 'IMG_1.png', bytes})
const scan = (name: string, bytes: Buffer) => ({field: 'document', name, bytes})

test('sex is derived from a gendered title, and is never guessed from a rank', (t) => {
  const of = (title: string) => resolveOfficialSex({title, sex: null})
  t.deepEqual(['นาย', 'นาง', 'นางสาว', 'ว่าที่ร้อยตรีหญิง'].map(of), ['ชาย', 'หญิง', 'หญิง', 'หญิง'])
  t.deepEqual(['ว่าที่ร้อยตรี', 'พันตำรวจโท', 'ม.ล.', 'นาวาเอก'].map(of), [null, null, null, null])
})

test('an entered sex is stored, survives the correction of another field, and can be cleared', async (t) => {
  const {hr, own} = await setUpStaffListOffice(t)
  const form = newOfficialInput(1, own, {title: 'ร้อยตรี'})
  t.regex((await hr.post(officials, {...form, sex: 'x'})).text, /href="#f-sex-0"/)
  const path = (await hr.post(officials, {...form, sex: 'หญิง'})).location ?? ''
  const id = path.slice(-26)
  const stored = async () => (await readCorrectionFormValues(hr, id)).sex
  t.is((await postOfficialCorrection(hr, id, {phone: '042111222'})).status, 303)
  t.is(await stored(), 'หญิง')
  await postOfficialCorrection(hr, id, {sex: ''})
  t.falsy(await stored())
})

test('a photo is stored without metadata, replaces the previous photo, and is not listed among the documents', async (t) => {
  const {deps, hr, as, add, own} = await setUpStaffListOffice(t)
  const {id} = await add('กมล')
  const path = `${officials}/${id}`
  t.is((await hr.get(`${path}/photo`)).status, 404)
  for (const place of ['บ้าน', 'GPS'])
    t.is((await hr.upload(`${path}/photo/change`, {}, photo(pngWith('tEXt', Buffer.from(place))))).location, path)
  const files = await deps.db.selectFrom('file').selectAll().execute()
  t.like(files, {length: 1, 0: {sealed: 1}})
  t.deepEqual(Buffer.from(await readWholeFile(deps, files[0]?.id ?? '')), sampleFileBytes.png)
  t.like((await hr.getJson(path)).json(), {photo: {src: `${path}/photo`}, documentCount: 0})
  t.is((await hr.post(`${path}/documents/${files[0]?.id}/kind`, {kind: 'order'})).status, 404)
  t.is((await (await as('unit-head', own)).get(`${path}/photo`)).headers.get('content-type'), 'image/png')
  t.is((await (await as('auditor')).get(`${path}/photo`)).status, 404)
  const owner = await as(null, own, id)
  t.is((await owner.post(`${path}/photo/removal`)).status, 403)
  t.is((await owner.upload(`${path}/photo/change`, {}, photo(sampleFileBytes.png))).status, 403)
  await hr.post(`${path}/photo/removal`)
  t.is((await hr.get(`${path}/photo`)).status, 404)
})

test('a photo upload that is not an image, is damaged or is too large is rejected at its field', async (t) => {
  const {hr, add} = await setUpStaffListOffice(t)
  const {id} = await add('กมล')
  for (const bytes of [sampleFileBytes.pdf, sampleFileBytes.jpeg, pngWith('IDAT', Buffer.alloc(301 * 1024))]) {
    const sent = await hr.upload(`${officials}/${id}/photo/change`, {}, photo(bytes))
    t.is(sent.status, 422)
    t.true(sent.text.includes('href="#f-photo"'))
  }
})

test('several documents are attached together with their type, all or none, and the type can be corrected', async (t) => {
  const {hr, as, add, own} = await setUpStaffListOffice(t)
  const {id} = await add('กมล')
  const path = `${officials}/${id}`
  const files = async () => (await hr.getJson(path)).json().documents.files
  const good = [scan('ปริญญา.pdf', sampleFileBytes.pdf), scan('ใบผล.png', sampleFileBytes.png)]
  const wrong = [scan('หนึ่ง.pdf', sampleFileBytes.exe), scan('สอง.xlsx', sampleFileBytes.xlsx)]
  const refused = await hr.upload(`${path}/documents`, {kind: 'degree'}, [...good, ...wrong])
  t.regex(refused.text, /หนึ่ง\.pdf.*สอง\.xlsx.*value="degree" selected/s)
  t.deepEqual(await files(), [])
  await hr.upload(`${path}/documents`, {kind: 'degree'}, good)
  await hr.upload(`${path}/documents`, {kind: 'order'}, good)
  const [pdf, png, ...more] = await files()
  t.like(
    [pdf, png],
    [
      {kind: 'degree', pdf: pdf.href},
      {kind: 'degree', picture: `${png.href}?inline`},
    ],
  )
  t.deepEqual(more, [])
  t.deepEqual(await listStatusOrHtmlErrors(await hr.get(path)), [])
  t.is((await (await as(null, own, id)).post(pdf.change, {kind: 'order'})).status, 403)
  t.is((await hr.post(pdf.change, {kind: 'photo'})).status, 422)
  await hr.post(pdf.change, {kind: 'order'})
  t.like(await files(), [{kind: 'order'}, {kind: 'degree'}])
})
