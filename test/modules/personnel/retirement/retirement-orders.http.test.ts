import test from 'ava'
import {retirementsPath} from '#modules/personnel/retirement/retirement-filter.ts'
import {setUpPersonnelOrderOffice} from '../../../support/modules/personnel/hr-desk.ts'
import {insertOfficialFromForm} from '../../../support/modules/personnel/official-form.ts'
import {cellOf, type ListCell} from '../../../support/pages/list-rows.ts'

const born = {birthDate: '5/3/2510'}

test('the retirement list shows each official’s retirement order only to users who may read orders', async (t) => {
  const {deps, treasury, inForce, page, as} = await setUpPersonnelOrderOffice(t)
  const {id} = await insertOfficialFromForm(deps, 2, treasury, {...born, firstName: 'กมล'})
  await insertOfficialFromForm(deps, 3, treasury, born)
  const href = await inForce({kind: 'retire', effectiveOn: '1/10/2570'}, {officialId: id})
  const {lead, items} = await page(retirementsPath)
  t.regex(lead, /มีชื่อในคำสั่งแล้ว 1 คน ยังไม่มีคำสั่ง 1 คน/)
  t.like(
    items.map((item: {cells: ListCell[]}) => cellOf(item, 'order')),
    [
      {href, lines: [{text: '77/2570'}]},
      {href: null, text: 'ยังไม่มีคำสั่ง'},
    ],
  )
  const clerk = await as({roles: ['agency-hr-clerk'], unitId: treasury})
  t.notRegex((await clerk.getJson(retirementsPath)).text, /77\/2570|มีชื่อในคำสั่ง|ยังไม่มีคำสั่ง/)
})

test('each cell of the retirement notice carries its column label, for small screens', async (t) => {
  const {deps, treasury, hr} = await setUpPersonnelOrderOffice(t)
  await insertOfficialFromForm(deps, 2, treasury, born)
  t.regex((await hr.get(`${retirementsPath}/notice`)).text, /<td data-label="ตำแหน่ง">นักวิชาการเงินและบัญชีชำนาญการ</)
})
