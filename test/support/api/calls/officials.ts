import {fakeNationalId} from '../../modules/personnel/personnel-file.ts'
import type {ApiCalls} from '../generated-client.ts'

export const callOfficials: ApiCalls = async ({t, as}) => {
  const hr = await as('hr-head')
  const {form} = await hr.getPersonnelOfficialsNew()
  const {id} = await hr.postPersonnelOfficials({
    ...{nationalId: fakeNationalId(9902), title: 'นาย', firstName: 'สมปอง', surname: 'เรียกผ่านโปรแกรม'},
    ...{birthDate: '1988-03-05', enteredOn: '2012-10-01', unitId: form.fields.unitId.options[0].value},
    ...{positionTitle: 'นักจัดการงานทั่วไป', positionNumber: '9902', positionType: 'วิชาการ', positionLevel: 'ชำนาญการ'},
  })
  const {version} = (await hr.getPersonnelOfficialsByIdCorrection(id, {card: ['contact']})).form
  await hr.postPersonnelOfficialsByIdCorrection(id, {version, phone: '042-000-111', reason: 'เพิ่มเบอร์โทร'})
  t.is((await hr.getPersonnelOfficialsById(id)).phone, '042-000-111')
  const {items} = await hr.getPersonnelOfficials({q: 'เรียกผ่านโปรแกรม', columns: ['phone', 'salary']})
  t.like(items, {length: 1, 0: {id, cells: [{value: '042-000-111'}, {value: null}]}})
}
