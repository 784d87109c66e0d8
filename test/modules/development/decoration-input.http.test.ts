import test from 'ava'
import {serviceMedal} from '#modules/personnel'
import {setUpPersonnelOrderOffice} from '../../support/modules/personnel/hr-desk.ts'
import {uploadAndPreview, uploadCsvLines} from '../../support/services/sent-tables.ts'

const importPath = '/duties/decorations/import'
const table = (...rows: string[]) => ['ชื่อ-สกุล,ชั้นตรา,วันที่ได้รับ', ...rows.map((row) => `นายสมชาย ใจดี,${row}`)]

test('nominating an official for another decoration than suggested, including the service medal, requires a reason and is not allowed for oneself', async (t) => {
  const {deps, hr, as, official} = await setUpPersonnelOrderOffice(t)
  const path = '/duties/decorations?view=reach'
  const choice = {ids: `${official.id}-order`, decoration: serviceMedal, ground: 'นับเวลาราชการทหาร'}
  for (const missing of ['ground', 'decoration']) t.is((await hr.post(path, {...choice, [missing]: ''})).status, 422)
  for (const self of [{officialId: official.id}, {name: 'สมชาย ใจดี'}])
    t.is((await (await as({roles: ['hr-officer'], ...self})).post(path, choice)).status, 409)
  t.is((await hr.post(path, choice)).status, 303)
  t.is((await hr.post(path, choice)).status, 422)
  t.like(await deps.db.selectFrom('decorationProposal').selectAll().execute(), [
    {family: 'medal', ground: choice.ground},
  ])
})

test('earlier decorations are imported once, in the spellings that offices use', async (t) => {
  const {deps, hr} = await setUpPersonnelOrderOffice(t)
  const rows = table('บม,5 ธ.ค. 2556', 'จตุรถาภรณ์มงกุฏไทย,๕/๑๒/๒๕๕๘', 'ต.ช. (ตริตาภรณ์ช้างเผือก),28/7/2563', 'ต.ช,28/7/2563')
  const preview = await uploadAndPreview(hr, importPath, rows)
  t.like(preview, {taken: 3, rows: {known: [5]}})
  await preview.confirm()
  t.like(await uploadAndPreview(hr, importPath, rows), {taken: 0})
  t.like(await uploadAndPreview(hr, importPath, table('บ.ม.,5/12/2557')), {taken: 0, rows: {differs: [2]}})
  const entries = await deps.db
    .selectFrom('officialEntry')
    .selectAll()
    .where('kind', '=', 'decoration')
    .orderBy('validFrom')
    .execute()
  t.deepEqual(
    entries.map(({validFrom, details}) => `${validFrom} ${JSON.parse(details).decoration}`),
    ['2013-12-05 เบญจมาภรณ์มงกุฎไทย (บ.ม.)', '2015-12-05 จัตุรถาภรณ์มงกุฎไทย (จ.ม.)', '2020-07-28 ตริตาภรณ์ช้างเผือก (ต.ช.)'],
  )
})

test('the import reports all invalid cells at once, and skips the importing user’s own row', async (t) => {
  const {hr, as, official} = await setUpPersonnelOrderOffice(t)
  const {text} = await uploadCsvLines(hr, importPath, table('บ.ม.,28/7/2575', ',28/7/2560', 'ต.ม.,', 'ต.ช.,1/1/2520'))
  t.regex(text, /แถว\D*2.*แถว\D*3.*แถว\D*4.*แถว\D*5/s)
  const self = await as({roles: ['hr-officer'], officialId: official.id})
  t.like(await uploadAndPreview(self, importPath, table('บ.ม.,28/7/2560')), {taken: 0, rows: {skipped: [2]}})
})

test('in a decorations import, a row without a name belongs to the person above, and an award dated before their appointment gets a warning', async (t) => {
  const {hr} = await setUpPersonnelOrderOffice(t)
  const rows = [...table('บ.ม.,5/12/2545'), ',จ.ม.,28/7/2563', '-,ต.ม.,28/7/2566', ',รวม,3', ',ลงชื่อ,1/1/2570']
  t.like(await uploadAndPreview(hr, importPath, rows), {taken: 3, rows: {noted: [2]}})
})

test('a decorations import skips rows of people who have no decoration', async (t) => {
  const {hr} = await setUpPersonnelOrderOffice(t)
  t.like(await uploadAndPreview(hr, importPath, table('-,-', ',', 'บ.ม.,5/12/2560')), {
    taken: 1,
    rows: {skipped: [2, 3]},
  })
})
