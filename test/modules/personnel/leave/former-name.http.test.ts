import test from 'ava'
import {insertOfficialFromForm} from '../../../support/modules/personnel/official-form.ts'
import {setUpComplianceOffice} from '../../compliance/law-office.ts'

test('the leave tables of a past period find an official by the name of that time', async (t) => {
  const {deps, hr, treasury} = await setUpComplianceOffice(t)
  const {id} = await insertOfficialFromForm(deps, 1, treasury, {firstName: 'ทดลอง', surname: 'สกุลเดิม'})
  const renamed = await hr.post(`/personnel/officials/${id}/entries/name`, {
    ...{formerTitle: 'นาย', formerFirstName: 'ทดลอง', formerSurname: 'สกุลเดิม', nameCause: 'choice'},
    ...{newTitle: 'นาย', newFirstName: 'ทดลอง', newSurname: 'สกุลใหม่', validFrom: '2026-12-01'},
  })
  t.is(renamed.status, 303)
  const finds = async (path: string) =>
    (await hr.get(`${path}q=${encodeURIComponent('สกุลเดิม')}`)).text.includes('ทดลอง สกุล')
  t.true(await finds('/personnel/leave/officials?year=2569&'))
  t.true(await finds('/personnel/leave/totals/2026-04-01?'))
  t.false(await finds('/personnel/leave/officials?year=2570&'))
})
